# The console's files, and the libraries from Debian that it loads.
find_file(MUSTER_CHART_JS chart.min.js PATHS /usr/share/javascript/chart.js NO_DEFAULT_PATH REQUIRED
          DOC "The browser bundle of Chart.js 3")
muster_embed(console_files node/console openapi.yaml=${CMAKE_SOURCE_DIR}/docs/openapi.yaml
             vendor/chart.js=${MUSTER_CHART_JS})
