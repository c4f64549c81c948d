"""Cinder's driver for volumes that are files, which loses nothing of a volume that is cloned or backed up while a server has it.

The driver makes a snapshot for that, and has Nova merge the server's files when it deletes it. It takes 90 % of progress for
Nova's word that it is done. But a snapshot that Nova has just made is at 90 % already: the driver would delete the server's
files before Nova has read them.
"""

from cinder.context import RequestContext
from cinder.objects import Snapshot, Volume
from cinder.volume.drivers import nfs


class NfsDriver(nfs.NfsDriver):
    def _nova_assisted_vol_snap_delete(self, context: RequestContext, snapshot: Snapshot, delete_info: dict) -> None:
        snapshot.progress = "0%"
        snapshot.save()
        super()._nova_assisted_vol_snap_delete(context, snapshot, delete_info)

    def _do_create_volume(self, volume: Volume) -> None:
        """An encrypted volume is a qcow2 file. The driver records it as raw, and QEMU then finds no LUKS header."""
        super()._do_create_volume(volume)
        if volume.encryption_key_id is not None:
            with volume.obj_as_admin():
                volume.admin_metadata["format"] = "qcow2"
                volume.save()

    def _copy_volume_from_snapshot(
        self,
        snapshot: Snapshot,
        volume: Volume,
        volume_size: int,
        src_encryption_key_id: str | None = None,
        new_encryption_key_id: str | None = None,
    ) -> None:
        """The driver leaves the copy at the size of the snapshot, also in a clone."""
        super()._copy_volume_from_snapshot(snapshot, volume, volume_size, src_encryption_key_id, new_encryption_key_id)
        if volume_size <= snapshot.volume_size:
            return
        # An encrypted copy is a LUKS file, whose data extends to the file's end.
        file_format = "qcow2" if self.configuration.nfs_qcow2_volumes and new_encryption_key_id is None else "raw"
        path, growth = self._local_path_volume(volume), f"+{volume_size - snapshot.volume_size}G"
        self._execute("qemu-img", "resize", "-f", file_format, path, growth, run_as_root=self._execute_as_root)
