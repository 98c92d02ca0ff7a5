import os
import sys

import django
from django.core.management import execute_from_command_line

from shop.database import connect

os.environ["DJANGO_SETTINGS_MODULE"] = "shop.settings"
django.setup()
if sys.argv[1:2] == ["migrate"]:
    connect()
execute_from_command_line(sys.argv)
