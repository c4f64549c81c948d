"""A machine with a management controller that speaks Redfish: the emulator of sushy-tools, which runs QEMU while it is on.

Usage: machine.py FOLDER ADDRESS SYSTEM MAC TAP ACCELERATOR    FOLDER: has its `disk`, and gets what its serial console says
                                                               ADDRESS: where the controller answers, on port 8000
"""

import subprocess
import sys

from sushy_tools.emulator import main
from sushy_tools.emulator.resources.systems import fakedriver

FOLDER, ADDRESS, SYSTEM, MAC, TAP, ACCELERATOR = sys.argv[1:]


class Machine(fakedriver.FakeDriver):
    process: subprocess.Popen | None = None

    def _update(self, system: str | dict, **changes: object) -> None:
        super()._update(system, **changes)
        if "power_state" in changes:
            self.stop()
            if changes["power_state"] == "On":
                self.start()

    def start(self) -> None:
        image, *_ = self.get_boot_image(SYSTEM, "Cd")
        device = {"Cd": "d" if image else "c", "Pxe": "n"}.get(self.get_boot_device(SYSTEM), "c")
        self.process = subprocess.Popen(
            [
                *["qemu-system-x86_64", "-accel", ACCELERATOR, "-m", "2048", "-smp", "2"],
                *["-display", "none", "-serial", f"file:{FOLDER}/console.log"],
                *["-drive", f"file={FOLDER}/disk,format=raw,if=virtio,cache=unsafe"],
                *["-netdev", f"tap,id=net,ifname={TAP},script=no,downscript=no"],
                *["-device", f"virtio-net-pci,netdev=net,mac={MAC}"],
                *(["-cdrom", image] if image else []),
                *["-boot", device],
            ]
        )

    def stop(self) -> None:
        if self.process:
            self.process.kill()
            self.process.wait()

    def get_power_state(self, identity: str) -> str:
        # It may have turned itself off.
        on = super().get_power_state(identity) == "On" and self.process and self.process.poll() is None
        return "On" if on else "Off"


fakedriver.FakeDriver = Machine
system = {"uuid": SYSTEM, "name": "machine", "power_state": "Off", "boot_mode": "Legacy", "nics": [{"mac": MAC}]}
main.app.configure(
    extra_config={
        "SUSHY_EMULATOR_FAKE_DRIVER": True,
        "SUSHY_EMULATOR_FAKE_SYSTEMS": [system],
        "SUSHY_EMULATOR_STATE_DIR": FOLDER,
    }
)
main.app.run(host=ADDRESS, port=8000)
