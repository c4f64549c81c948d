"""Runs Ceilometer's notification agent so that a volume's `volume_type` is always the type's name.

Cinder's notifications have the ID in that field and its API has the name. Gnocchi would keep whichever came last.
"""

import functools
import logging
import time
from collections.abc import Iterator
from typing import Any

import internal_keystone
from ceilometer import keystone_client
from ceilometer.cmd import agent_notification
from ceilometer.meter.notifications import ProcessMeterNotifications
from keystoneauth1.exceptions import ClientException

LOG = logging.getLogger("ceilometer.volume_types")

# Types can be renamed, and a failed lookup must not delay every notification.
CACHE_SECONDS = 60
TIMEOUT_SECONDS = 10


class VolumeTypes:
    def __init__(self, conf: Any) -> None:
        self.session = keystone_client.get_session(conf, timeout=TIMEOUT_SECONDS)
        self.endpoint = {
            "service_type": conf.service_types.cinder,
            "interface": conf.service_credentials.interface,
            "region_name": conf.service_credentials.region_name,
        }
        self.cache: dict[str, tuple[float, str | None]] = {}

    def name(self, type_id: str) -> str | None:
        """If Cinder does not answer: the last known name, or None, which leaves the attribute to the next poll."""
        expires, name = self.cache.get(type_id, (0.0, None))
        if time.monotonic() < expires:
            return name
        try:
            response = self.session.get(f"/types/{type_id}", endpoint_filter=self.endpoint)
            name = response.json()["volume_type"]["name"]
        except (ClientException, KeyError, ValueError) as error:
            # The measure is still needed for rating.
            LOG.warning("Cannot look up volume type %s: %s", type_id, error)
        self.cache[type_id] = (time.monotonic() + CACHE_SECONDS, name)
        return name


def name_volume_types() -> None:
    build = ProcessMeterNotifications.build_sample

    # Created on first use, in the worker process.
    @functools.cache
    def types_of(endpoint: ProcessMeterNotifications) -> VolumeTypes:
        return VolumeTypes(endpoint.conf)

    def build_sample(self: ProcessMeterNotifications, notification: dict) -> Iterator[Any]:
        for sample in build(self, notification):
            type_id = sample.resource_metadata.get("volume_type")
            if type_id:
                name = types_of(self).name(type_id)
                sample.resource_metadata = {**sample.resource_metadata, "volume_type": name}
            yield sample

    ProcessMeterNotifications.build_sample = build_sample


if __name__ == "__main__":
    internal_keystone.use()
    name_volume_types()
    agent_notification.main()
