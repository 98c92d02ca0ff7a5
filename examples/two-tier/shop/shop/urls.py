from django.http import HttpResponse, JsonResponse
from django.urls import path

from .database import connect
from .models import Visit


def visits(request):
    """POST records a visit. Both methods return the number of visits and the latest one."""
    connect()
    if request.method == "POST":
        Visit.objects.create()
    return JsonResponse({"count": Visit.objects.count(), "latest": Visit.objects.values().last()})


urlpatterns = [path("visits", visits), path("health", lambda request: HttpResponse("ok"))]
