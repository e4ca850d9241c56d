# The console's files, and the libraries from Debian that it loads.
muster_embed(console_files node/console openapi.yaml=${CMAKE_SOURCE_DIR}/docs/openapi.yaml)
