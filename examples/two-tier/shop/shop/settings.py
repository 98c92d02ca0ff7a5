import hashlib
import os

PASSWORD = os.environ.get("DB_PASSWORD", "")

ALLOWED_HOSTS = [os.environ.get("SITE", "localhost")]
SECURE_PROXY_SSL_HEADER = ("HTTP_X_FORWARDED_PROTO", "https")
INSTALLED_APPS = ["shop"]
MIDDLEWARE = ["django.middleware.common.CommonMiddleware"]
ROOT_URLCONF = "shop.urls"
DEFAULT_AUTO_FIELD = "django.db.models.BigAutoField"
TIME_ZONE = None
USE_I18N = False
# This site signs nothing. One with sessions needs a secret of its own here.
SECRET_KEY = os.urandom(32).hex()
DATABASES = {
    "default": {
        "ENGINE": "django.db.backends.postgresql",
        "HOST": os.environ.get("DB_HOST", ""),
        "NAME": "shop",
        "USER": "shop_" + hashlib.sha256(PASSWORD.encode()).hexdigest()[:8],
        "PASSWORD": PASSWORD,
        "OPTIONS": {"connect_timeout": 2},
    }
}
LOGGING = {
    "version": 1,
    "handlers": {"stderr": {"class": "logging.StreamHandler"}},
    "root": {"handlers": ["stderr"], "level": "WARNING"},
}
