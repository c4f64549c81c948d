"""Horizon for uWSGI, where only users who are logged in can start an upload.

The proxy streams a large body, and marks its request. Django would read all of that body before it checks the session, so
that anybody could hold the threads for uploads.
"""

from collections.abc import Callable

import horizon_actions
from django.conf import settings
from django.core.wsgi import get_wsgi_application
from django.http import HttpRequest, HttpResponse

Handler = Callable[[HttpRequest], HttpResponse]


def refuse_anonymous_uploads(handle: Handler) -> Handler:
    def middleware(request: HttpRequest) -> HttpResponse:
        if "X-Streamed-Upload" in request.headers and not request.user.is_authenticated:
            return HttpResponse("Log in before you upload a file.\n", content_type="text/plain", status=401)
        return handle(request)

    return middleware


def load() -> object:
    # The last middleware still runs before the CSRF check, which is the first to read the body.
    settings.MIDDLEWARE = (*settings.MIDDLEWARE, f"{__name__}.refuse_anonymous_uploads")
    application = get_wsgi_application()
    horizon_actions.await_image_uploads()
    horizon_actions.drop_legacy_policies()
    horizon_actions.hide_groups_without_type()
    return application
