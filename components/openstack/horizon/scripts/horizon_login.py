"""Horizon's log-in page, with the default domain for those who name none.

A cloud may have people in several domains. Horizon's own field for theirs (OPENSTACK_KEYSTONE_MULTIDOMAIN_SUPPORT) is empty
at first, and must not stay so: people who never heard of domains could not log in, nor programs that send no such field.

One of Horizon's AUTHENTICATION_URLS, ahead of its own.
"""

from django.conf import settings
from django.http import HttpRequest, HttpResponse
from django.urls import re_path
from openstack_auth import views


def login(request: HttpRequest) -> HttpResponse:
    default = settings.OPENSTACK_KEYSTONE_DEFAULT_DOMAIN
    # The domain of the last log-in, with which the field is filled.
    request.COOKIES["login_domain"] = request.COOKIES.get("login_domain") or default
    if request.method == "POST" and not request.POST.get("domain"):
        request.POST = request.POST.copy()
        request.POST["domain"] = default
    return views.login(request)


urlpatterns = [re_path(r"^login/$", login, name="login")]
