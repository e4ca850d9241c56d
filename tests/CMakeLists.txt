# The test programs. Tests mirror the source tree, and a file's name selects its program:
#
#   Program              Label   Sources
#   <folder>_slow_test   slow    tests/<folder>/**/*_law_test.cc and *_exhaustive_test.cc
#   <folder>_test        fast    every other tests/<folder>/**/*_test.cc
#   cluster_test         slow    tests/cluster/**/*_test.cc
#   tidy_test            slow    tests/*_test.cc
#
# Only the fast tests also run under the sanitizers.

if(MUSTER_FUZZ)
  include(cmake/fuzzers.cmake)
  return()
endif()

include(cmake/discover.cmake)
include(cmake/places.cmake)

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
    muster_entries(${folder}_test ${folder} SPLIT suite LABELS fast COST ${cost} SOURCES ${files}
                   RECORD ${${folder}_traffic})
  endif()
  if(slow)
    muster_test_program(${folder}_slow_test ${slow} ${helpers})
    target_link_libraries(${folder}_slow_test PRIVATE ${ARGN} test_support)
    muster_plantable(${folder}_slow_test)
    muster_entries(${folder}_slow_test ${folder} SPLIT case LABELS slow COST 100 SOURCES ${slow})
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
# api.openapi and app.payloads check what these suites have sent.
set(node_traffic MUSTER_API_LOG "^(Api|Schedules|PageContacts|Corrections|AlertRecords|Ways|StatusApi)"
                 MUSTER_PAYLOADS "^(Incident|LookBack|Answers|StatusInSlack)")
muster_tests(node node benchmarks)
add_dependencies(node_test muster)  # The picture worker.
muster_tests(simulation simulation maelstrom)
muster_tests(fuzz node)
# No other test exercises cmake/fuzzers.cmake.
muster_test(fuzz.configures LABEL slow NEEDS schemas
            COMMAND ${busy_launcher} ${CMAKE_COMMAND} -G Ninja -S ${CMAKE_SOURCE_DIR} -DMUSTER_FUZZ=ON
                    -B ${CMAKE_CURRENT_BINARY_DIR}/fuzz_configured)
add_dependencies(simulation_test muster-maelstrom muster-sim)

include(cmake/simulations.cmake)

set(here ${CMAKE_CURRENT_SOURCE_DIR})
set(out ${CMAKE_CURRENT_BINARY_DIR})
set(muster $<TARGET_FILE:muster>)

# `./run interop` runs the tests with large outside stacks. The first validates the Kubernetes
# manifest against the API schemas. The second runs it and the Compose file under podman. The third
# applies the AWS modules to moto and runs their peers.
muster_test(deploy.kubernetes LABEL interop NEEDS schemas
            COMMAND ${here}/node/deploy/kubernetes.sh ${out}/kubernetes)
muster_test(deploy.stack LABEL interop NEEDS muster-demo
            COMMAND ${here}/node/deploy/stack.sh ${out}/deploy ${muster})
muster_test(deploy.aws LABEL interop NEEDS muster-demo PROPERTIES COST 100
            COMMAND ${here}/node/deploy/aws/run.sh ${out}/aws_tools ${muster})
# Real senders, an identity provider, Kubernetes' API server and a generator of API clients.
foreach(name zabbix senders glewlwyd kubernetes openapi)
  muster_test(interop.${name} LABEL interop NEEDS muster
              COMMAND ${here}/interop/run.sh ${name} ${muster})
endforeach()

# Checks the alert rules and the dashboard against running peers.
muster_test(deploy.monitoring LABEL slow NEEDS muster-demo PROPERTIES COST 100
            COMMAND ${here}/node/deploy/monitoring.sh ${out}/deploy ${muster})

# Checks the app manifest against Slack's types, which npm fetches once.
muster_test(app.manifest LABEL slow NEEDS muster
            COMMAND ${here}/cluster/app/manifest_types.sh ${muster} ${out}/manifest_types)

# Checks the incident features' messages and views against Slack's types.
muster_test(app.payloads LABEL slow NEEDS node_test
            PROPERTIES FIXTURES_REQUIRED MUSTER_PAYLOADS COST 40
            COMMAND ${here}/node/replica/incident/payload_types.sh ${out}/traffic/MUSTER_PAYLOADS
                    ${out}/payload_types)

# Checks the API tests' requests and responses against docs/openapi.yaml.
muster_test(api.openapi LABEL slow NEEDS node_test
            PROPERTIES FIXTURES_REQUIRED MUSTER_API_LOG COST 40
            COMMAND ${here}/node/replica/api/openapi.sh ${out}/traffic/MUSTER_API_LOG ${out}/openapi)

# The web console in Chromium, against the demo's three peers. Each browser takes most of a core, so
# they run in three sequences. With PROCESSORS instead, ctest would start them last.
foreach(sequence "story;markup;oidc;setup" "editing;demo;review;status" "paging;outage;alerts")
  list(GET sequence 0 first)
  foreach(name ${sequence})
    muster_test(browser.${name} LABEL slow NEEDS muster-demo
                PROPERTIES COST 500 RESOURCE_LOCK browser_${first}
                COMMAND ${here}/browser/run.sh ${name}_test ${muster})
  endforeach()
endforeach()

# Builds the Debian package from the existing binaries and checks it.
if(TARGET package_files)
  add_custom_target(package_contents)
  add_dependencies(package_contents muster-bench muster-demo muster-sim package_files)
  muster_test(deploy.package LABEL slow NEEDS package_contents PROPERTIES COST 100
              COMMAND ${here}/node/deploy/package.sh ${CMAKE_BINARY_DIR} ${out}/package)
endif()

# The style checks link none of Muster's libraries, so they run even if those do not compile.
file(GLOB style_tests CONFIGURE_DEPENDS *_test.cc)
muster_test_program(tidy_test ${style_tests} support/folder_rules.cc support/source_text.cc)
muster_entries(tidy_test tidy SPLIT suite LABELS slow COST 50 SOURCES ${style_tests})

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
muster_entries(cluster_test cluster SPLIT case WAITS LABELS slow cluster COST 200
               SOURCES ${cluster_sources})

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
