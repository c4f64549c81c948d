"""Cinder's API for uWSGI, which refuses to extend an attached volume of the backends in NFS_BACKENDS.

The NFS driver refuses that only after the API has accepted it. The volume then stays in `error_extending`, which its owner
cannot reset.
"""

import os
from typing import Any

from cinder.wsgi import wsgi


def load() -> Any:
    application = wsgi.initialize_application()

    # After the application, which registers the objects that these modules read.
    from cinder import exception
    from cinder.volume import volume_utils
    from cinder.volume.api import API

    extend = API._extend

    def extend_if_possible(api: Any, context: Any, volume: Any, new_size: int, attached: bool = False) -> None:
        if attached and volume_utils.extract_host(volume.host).partition("@")[2] in os.environ["NFS_BACKENDS"].split():
            raise exception.InvalidVolume(reason="A volume of this type cannot be extended while it is attached. Detach it first.")
        extend(api, context, volume, new_size, attached)

    API._extend = extend_if_possible
    return application
