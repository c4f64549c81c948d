"""The manager of cinder-backup, with a bound on its memory.

The posix, S3 and Swift drivers keep a hash of every block of a volume in memory. With their blocks of 32 KiB, that takes about
10 MiB for each GiB of the volume.
"""

from typing import Any

from cinder import utils
from cinder.backup import manager
from cinder.backup.chunkeddriver import ChunkedBackupDriver
from cinder.objects import Backup

MAX_HASHES = 1 << 18

backup_volume = ChunkedBackupDriver.backup
read_parent_hashes = ChunkedBackupDriver._read_sha256file


def use_blocks(driver: ChunkedBackupDriver, size: int) -> None:
    """Each operation has a driver of its own. Its chunk size must be a multiple of the block size."""
    driver.sha_block_size_bytes = size
    driver.chunk_size_bytes += -driver.chunk_size_bytes % size


def backup_with_larger_blocks(driver: ChunkedBackupDriver, backup: Backup, *rest: Any, **options: Any) -> Any:
    while (backup.size << 30) > MAX_HASHES * driver.sha_block_size_bytes:
        use_blocks(driver, 2 * driver.sha_block_size_bytes)
    return backup_volume(driver, backup, *rest, **options)


def adopt_parent_block_size(driver: ChunkedBackupDriver, parent: Backup) -> dict[str, Any]:
    """An incremental backup fails if its block size is not its parent's."""
    hashes = read_parent_hashes(driver, parent)
    use_blocks(driver, hashes["chunk_size"])
    return hashes


ChunkedBackupDriver.backup = backup_with_larger_blocks
ChunkedBackupDriver._read_sha256file = adopt_parent_block_size


class BackupManager(manager.BackupManager):
    # Before 2026.1, backup_max_operations limits the request for a backup, but not its transfer.
    if not hasattr(manager.BackupManager.continue_backup, "__wrapped__"):
        continue_backup = utils.limit_operations(manager.BackupManager.continue_backup)
