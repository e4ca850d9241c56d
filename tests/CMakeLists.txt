# The test programs. Tests mirror the source tree, and a file's name selects its program:
#
#   Program              Label   Sources
#   <folder>_slow_test   slow    tests/<folder>/**/*_law_test.cc and *_exhaustive_test.cc
#   <folder>_test        fast    every other tests/<folder>/**/*_test.cc
#   cluster_test         slow    tests/cluster/**/*_test.cc
#   tidy_test            fast    tests/tidy_test.cc and tests/manual_test.cc
#
# ctest runs a fast program once per suite and a slow program once per test case.

if(MUSTER_FUZZ)
  include(cmake/fuzzers.cmake)
  return()
endif()

include(cmake/discover.cmake)
include(cmake/places.cmake)

# The timeouts only stop tests that hang. Tests with a higher COST start first.
set(fast_properties "LABELS fast TIMEOUT 1200")
set(slow_properties "LABELS slow TIMEOUT 1200 COST 100")
set(cluster_properties "LABELS \"slow;cluster\" TIMEOUT 1200 COST 200")

add_custom_target(fast_tests)  # Built by `./run asan` and `./run tsan`.

function(muster_test_program program)
  add_executable(${program} ${ARGN})
  muster_unity(${program})
  target_link_libraries(${program} PRIVATE GTest::gmock GTest::gtest_main rapidcheck rapidcheck_gtest)
  target_link_libraries(${program} PRIVATE test_places)
endfunction()

# In the planted preset, makes `program` enable the bug named by MUSTER_PLANT.
function(muster_plantable program)
  if(MUSTER_PLANT_IN_TESTS)
    target_sources(${program} PRIVATE support/planted/planted.cc)
    target_link_libraries(${program} PRIVATE simulation)
  endif()
endfunction()

# Adds the test programs of one folder. Further arguments are the libraries to link.
function(muster_tests folder)
  file(GLOB_RECURSE files CONFIGURE_DEPENDS ${folder}/*.cc)
  set(helpers ${files})
  list(FILTER helpers EXCLUDE REGEX "_test\\.cc$")
  list(FILTER files INCLUDE REGEX "_test\\.cc$")
  set(slow ${files})
  list(FILTER slow INCLUDE REGEX "_(law|exhaustive)_test\\.cc$")
  list(FILTER files EXCLUDE REGEX "_(law|exhaustive)_test\\.cc$")
  if(files)
    muster_test_program(${folder}_test ${files} ${helpers})
    target_link_libraries(${folder}_test PRIVATE ${ARGN} test_support)
    muster_plantable(${folder}_test)
    add_dependencies(fast_tests ${folder}_test)
    set(cost 0)
    if(folder MATCHES "^(node|simulation)$")  # They have the longest suites.
      set(cost 50)
    endif()
    muster_entries(${folder}_test ${folder} suite "${fast_properties} COST ${cost}")
  endif()
  if(slow)
    muster_test_program(${folder}_slow_test ${slow} ${helpers})
    target_link_libraries(${folder}_slow_test PRIVATE ${ARGN} test_support)
    muster_plantable(${folder}_slow_test)
    muster_entries(${folder}_slow_test ${folder} case "${slow_properties}")
  endif()
endfunction()

file(GLOB_RECURSE support_sources CONFIGURE_DEPENDS support/*.cc)
list(FILTER support_sources EXCLUDE REGEX "/(power_loss|planted)/")
muster_library(test_support "${support_sources}" link_tap replica fake_slack GTest::gmock rapidcheck)
target_link_libraries(test_support PRIVATE $<LINK_ONLY:lmdb_store>)  # For ChildProcess.
muster_schemas(test_support tests/gossip/recorded/v1)
muster_schemas(test_support tests/gossip/later)

muster_tests(crdt crdt)
muster_tests(gossip gossip)
muster_tests(slack slack)
muster_tests(node node benchmarks)
add_dependencies(node_test muster)  # The picture worker.
muster_tests(simulation simulation maelstrom)
muster_tests(fuzz node)
# No other test exercises cmake/fuzzers.cmake.
add_test(NAME fuzz.configures
         COMMAND ${CMAKE_COMMAND} -G Ninja -S ${CMAKE_SOURCE_DIR} -DMUSTER_FUZZ=ON
                 -B ${CMAKE_CURRENT_BINARY_DIR}/fuzz_configured)
set_tests_properties(fuzz.configures PROPERTIES LABELS fast TIMEOUT 300)
add_dependencies(simulation_test muster-maelstrom muster-sim)

include(cmake/simulations.cmake)

# Validates the Kubernetes manifest against the API schemas, which npm fetches once.
add_test(NAME deploy.kubernetes COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/node/deploy/kubernetes.sh
                                        ${CMAKE_CURRENT_BINARY_DIR}/kubernetes)
set_tests_properties(deploy.kubernetes PROPERTIES LABELS slow TIMEOUT 600 SKIP_RETURN_CODE 77)

# Runs the Compose file and the Kubernetes manifest under podman, and checks the alert rules and the
# dashboard against running peers.
foreach(name stack monitoring)
  add_test(NAME deploy.${name} COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/node/deploy/${name}.sh
                                       ${CMAKE_CURRENT_BINARY_DIR}/deploy $<TARGET_FILE:muster>)
  set_tests_properties(deploy.${name} PROPERTIES LABELS slow TIMEOUT 600 COST 100
                                                 SKIP_RETURN_CODE 77)
endforeach()

# Applies the AWS modules to moto and runs their peers. It mostly waits, so it starts first.
add_test(NAME deploy.aws COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/node/deploy/aws/run.sh
                                 ${CMAKE_CURRENT_BINARY_DIR}/aws_tools $<TARGET_FILE:muster>)
set_tests_properties(deploy.aws PROPERTIES LABELS slow TIMEOUT 1200 SKIP_RETURN_CODE 77 COST 300)

# Checks the app manifest against Slack's types, which npm fetches once.
add_test(NAME app.manifest COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/cluster/app/manifest_types.sh
                                   $<TARGET_FILE:muster> ${CMAKE_CURRENT_BINARY_DIR}/manifest_types)
set_tests_properties(app.manifest PROPERTIES LABELS slow TIMEOUT 600 SKIP_RETURN_CODE 77)

# Checks the incident features' messages and views against Slack's types.
add_test(NAME app.payloads
         COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/node/replica/incident/payload_types.sh
                 $<TARGET_FILE:node_test> ${CMAKE_CURRENT_BINARY_DIR}/payload_types)
set_tests_properties(app.payloads PROPERTIES LABELS slow TIMEOUT 600 SKIP_RETURN_CODE 77)

# Checks the API tests' requests and responses against docs/openapi.yaml.
add_test(NAME api.openapi COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/node/replica/api/openapi.sh
                                  $<TARGET_FILE:node_test> ${CMAKE_CURRENT_BINARY_DIR}/openapi)
set_tests_properties(api.openapi PROPERTIES LABELS slow TIMEOUT 600 SKIP_RETURN_CODE 77)

# The web console in Chromium, against the demo's three peers.
foreach(name story editing markup demo paging outage review oidc)
  add_test(NAME browser.${name}
           COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/browser/run.sh ${name}_test $<TARGET_FILE:muster>)
  set_tests_properties(browser.${name} PROPERTIES LABELS slow TIMEOUT 1200 COST 200
                                                  SKIP_RETURN_CODE 77)
endforeach()

# Builds the Debian package from the existing binaries and checks it.
if(TARGET package_files)
  add_test(NAME deploy.package COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/node/deploy/package.sh
                                       ${CMAKE_BINARY_DIR} ${CMAKE_CURRENT_BINARY_DIR}/package)
  set_tests_properties(deploy.package PROPERTIES LABELS slow TIMEOUT 600 SKIP_RETURN_CODE 77)
endif()

# The style checks link none of Muster's libraries, so they run even if those do not compile.
muster_test_program(tidy_test tidy_test.cc manual_test.cc support/folder_rules.cc
                    support/source_text.cc)
add_dependencies(fast_tests tidy_test)
muster_entries(tidy_test tidy suite "${fast_properties}")

# Tests that start real processes of this build's muster.
muster_sources(cluster_sources cluster)
set(cluster_helpers ${cluster_sources})
list(FILTER cluster_sources INCLUDE REGEX "_test\\.cc$")
list(FILTER cluster_helpers EXCLUDE REGEX "_test\\.cc$")
muster_library(cluster_support "${cluster_helpers}" demo test_support test_places)
muster_test_program(cluster_test ${cluster_sources})
target_link_libraries(cluster_test PRIVATE cluster_support)
add_dependencies(cluster_test muster muster-bench muster-demo)
muster_plantable(muster)
if(NOT MUSTER_SANITIZE)
  add_library(power_loss MODULE support/power_loss/power_loss.cc)
  target_link_libraries(power_loss PRIVATE atomic)  # clang calls it for a small atomic struct.
  add_dependencies(cluster_test power_loss)
endif()
muster_entries(cluster_test cluster case "${cluster_properties}")

# `./run upgrade-test` builds and runs this program. It is not registered with ctest.
muster_sources(upgrade_sources upgrade)
if(upgrade_sources)
  muster_test_program(upgrade_test EXCLUDE_FROM_ALL ${upgrade_sources})
  target_link_libraries(upgrade_test PRIVATE cluster_support)
  add_dependencies(upgrade_test muster muster-bench muster-demo)
endif()

# `./run bench NAME` builds and runs a benchmark. `./run lint` checks that they all compile.
file(GLOB bench_sources CONFIGURE_DEPENDS bench/*.cc)
foreach(source ${bench_sources})
  get_filename_component(name ${source} NAME_WE)
  add_executable(bench_${name} EXCLUDE_FROM_ALL ${source})
  target_link_libraries(bench_${name} PRIVATE benchmarks test_support cluster_support)
  add_dependencies(bench_${name} muster)
endforeach()
use_jemalloc(bench_documents)  # Like muster. Allocation is a fifth of the cost of a join.
# bench_replication runs these programs.
add_dependencies(bench_replication muster-bench bench_wire bench_documents)
