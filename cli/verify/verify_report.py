"""Runs steps under a deadline, and prints one JSON line for each."""

import json
import signal
import time
from collections.abc import Callable


class Failed(Exception):
    pass


class Skipped(Exception):
    pass


class Aborted(BaseException):
    """Not an Exception, which the HTTP libraries would catch."""


class Report:
    def __init__(self, timeout: int) -> None:
        self.has_failed = False
        self._timeout = timeout
        self._is_interrupted = False
        self._is_cleaning_up = False
        self._awaited = ""
        signal.signal(signal.SIGALRM, self._expire)
        signal.signal(signal.SIGTERM, self._interrupt)

    def _expire(self, *_: object) -> None:
        raise Aborted(f"timed out after {self._timeout} s. {self._awaited}".strip())

    def _interrupt(self, *_: object) -> None:
        # Never during a request, which could still create its resource after the cleanup.
        self._is_interrupted = True

    def wait(self, pending: Callable[[], str | None]) -> None:
        """Repeats `pending` while it returns a reason to wait."""
        while reason := pending():
            self._awaited = reason
            if self._is_interrupted and not self._is_cleaning_up:
                raise Skipped("interrupted")
            time.sleep(1)
        self._awaited = ""

    def step(self, name: str, action: Callable[[], object], possible: bool = True) -> bool:
        """Returns whether the step passed."""
        if self._is_interrupted and not self._is_cleaning_up:
            return False
        start = time.monotonic()
        self._awaited = ""
        outcome = {"result": "passed"}
        try:
            if not possible:
                raise Skipped("it needs a step that did not pass")
            signal.alarm(self._timeout)
            action()
        except Skipped as reason:
            outcome = {"result": "skipped", "reason": str(reason)}
        except (Exception, Aborted) as error:  # noqa: BLE001 - the cleanup must run after any error
            outcome = {"result": "failed", "reason": str(error)}
            self.has_failed = True
        finally:
            signal.alarm(0)
        print(json.dumps({"step": name, "seconds": round(time.monotonic() - start, 1), **outcome}), flush=True)
        return outcome["result"] == "passed"

    def clean_up(self, action: Callable[[], object]) -> None:
        self._is_cleaning_up = True
        self.step("clean up", action)
        self.has_failed |= self._is_interrupted
