"""Removes the IDs of expired messages and claims from Valkey. With 8,000 at the head of a queue, every claim on it fails.

zaqar-gc does nothing, because the pipeline around the storage driver does not pass its call on. The driver pages by offset
while it deletes, so a run removes at least half of a backlog.
"""

from oslo_config import cfg
from zaqar.bootstrap import Bootstrap

cfg.CONF(project="zaqar")
Bootstrap(cfg.CONF).storage._storage.gc()
