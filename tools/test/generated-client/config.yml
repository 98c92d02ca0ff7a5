# Nobody reads the generated code, so it is not formatted.
post_hooks: []
# The generator knows only a few media types. These are read like the nearest of them.
content_type_overrides:
  application/gzip: application/octet-stream
  image/svg+xml: text/plain
