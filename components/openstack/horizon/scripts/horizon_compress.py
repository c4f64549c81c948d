"""Runs `django-admin compress` with one worker thread.

django-compressor always starts four, but pyScss is not thread-safe: a thread can read the scanner's token patterns
while another still compiles them, and then reports a syntax error in a valid style sheet.
"""

import concurrent.futures

from django.core.management import execute_from_command_line


class SerialExecutor(concurrent.futures.ThreadPoolExecutor):
    def __init__(self, *_args: object, **_options: object) -> None:
        super().__init__(max_workers=1)


concurrent.futures.ThreadPoolExecutor = SerialExecutor  # type: ignore[misc]
execute_from_command_line(["django-admin", "compress", "--verbosity=0"])
