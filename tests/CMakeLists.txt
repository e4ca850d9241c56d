# The test programs. docs/design/testing.md says which files each one has. Labels select the entries
# that a command runs:
#
#   quick      ./run test
#   rest       ./run test --rest
#   interop    ./run interop
#   fast       ./run asan and ./run tsan
#   simulator  those two with --all

if(MUSTER_FUZZ)
  include(cmake/fuzzers.cmake)
  return()
endif()

include(cmake/discover.cmake)
include(cmake/places.cmake)

function(muster_test_program program)
  add_executable(${program} ${ARGN})
  muster_unity(${program})
  target_link_libraries(${program} PRIVATE GTest::gmock GTest::gtest_main rapidcheck rapidcheck_gtest)
endfunction()

# In the planted preset, makes `program` enable the bug named by MUSTER_PLANT.
function(muster_plantable program)
  if(MUSTER_PLANT_IN_TESTS)
    target_sources(${program} PRIVATE support/planted/planted.cc)
    target_link_libraries(${program} PRIVATE simulation)
  endif()
endfunction()

# Adds a program of in-process tests, whose entries begin with `prefix`. It gets all of FILES, unless
# SLOW selects only the law and exhaustive tests among them, or FAST only the other tests.
function(muster_tests program prefix)
  cmake_parse_arguments(PARSE_ARGV 2 arg "FAST;SLOW" "" "FILES;LINK;LABELS;RECORD")
  set(helpers ${arg_FILES})
  list(FILTER helpers EXCLUDE REGEX "_test\\.cc$")
  set(files ${arg_FILES})
  list(FILTER files INCLUDE REGEX "_test\\.cc$")
  set(slow_names "_(law|exhaustive)_test\\.cc$")
  set(entries SPLIT suite COST 600)
  if(arg_SLOW)
    list(FILTER files INCLUDE REGEX ${slow_names})
    set(entries SPLIT case COST 700)
  elseif(arg_FAST)
    list(FILTER files EXCLUDE REGEX ${slow_names})
  endif()
  if(NOT files)
    return()
  endif()
  muster_test_program(${program} ${files} ${helpers})
  target_link_libraries(${program} PRIVATE ${arg_LINK} test_support test_places)
  muster_prefer_optimized(${program} ${peer_libraries} fake_slack test_support)
  use_jemalloc(${program})
  muster_plantable(${program})
  muster_entries(${program} ${prefix} ${entries} LABELS ${arg_LABELS} SOURCES ${files}
                 RECORD ${arg_RECORD})
endfunction()

file(GLOB_RECURSE support_sources CONFIGURE_DEPENDS support/*.cc)
list(FILTER support_sources EXCLUDE REGEX "/(power_loss|planted)/")
muster_library(test_support "${support_sources}" link_tap replica fake_slack GTest::gmock rapidcheck)
target_link_libraries(test_support PRIVATE $<LINK_ONLY:lmdb_store>)  # For ChildProcess.
muster_schemas(test_support tests/gossip/recorded/v1)
muster_schemas(test_support tests/gossip/later)
muster_optimized_copies(test_support)

foreach(folder crdt gossip slack node simulation fuzz)
  muster_sources(${folder}_files ${folder})
endforeach()
muster_sources(bench_files node/bench)
muster_sources(maelstrom_files simulation/maelstrom)
muster_sources(simulation_smoke_files simulation/smoke)
list(REMOVE_ITEM node_files ${bench_files})
list(REMOVE_ITEM simulation_files ${maelstrom_files} ${simulation_smoke_files})

foreach(folder crdt gossip slack)
  set(common ${folder} FILES ${${folder}_files} LINK ${folder})
  muster_tests(${folder}_test ${common} LABELS quick fast FAST)
  muster_tests(${folder}_slow_test ${common} LABELS rest SLOW)
endforeach()

# api.openapi and app.payloads check what these suites have sent.
set(api_suites "Api|Schedules|PageContacts|Corrections|AlertRecords|Ways|StatusApi")
string(APPEND api_suites "|Declaring|FollowUps|IncidentLabels|Playbooks|Absences|DutyLists")
set(node_traffic MUSTER_API_LOG "^(${api_suites}|References|ClusterProviders|ChangePreview|Renaming)"
                 MUSTER_PAYLOADS "^(Incident|LookBack|Answers|StatusInSlack|Declaring|FollowUps)")
muster_tests(node_test node FILES ${node_files} LINK demo LABELS quick fast FAST
             RECORD ${node_traffic})
add_dependencies(node_test muster)  # The picture worker, and `muster migrate`.
muster_tests(node_slow_test node FILES ${node_files} LINK demo LABELS rest SLOW)
add_dependencies(node_slow_test muster)
muster_tests(benchmarks_test node FILES ${bench_files} LINK benchmarks LABELS rest fast)

# It replaces operator new to count allocations, so it is a program of its own.
muster_sources(work_files work)
muster_tests(work_test work FILES ${work_files} LINK fake_slack LABELS rest)

muster_tests(simulation_smoke_test simulation FILES ${simulation_smoke_files} LINK simulation_core
             LABELS quick)
muster_tests(simulation_test simulation FILES ${simulation_files} LINK simulation
             LABELS rest simulator)
muster_prefer_optimized(simulation_test simulation_core simulation)
add_dependencies(simulation_test muster-sim)
set(common maelstrom FILES ${maelstrom_files} LINK maelstrom simulation)
muster_tests(maelstrom_test ${common} LABELS interop simulator FAST)
muster_tests(maelstrom_slow_test ${common} LABELS interop SLOW)
add_dependencies(maelstrom_test muster-maelstrom)

list(APPEND fuzz_files ${CMAKE_SOURCE_DIR}/simulation/long_run/story/story.cc
                       ${CMAKE_SOURCE_DIR}/simulation/long_run/story/names.cc)
muster_tests(fuzz_test fuzz FILES ${fuzz_files} LINK node interpreter LABELS rest fast)
# No other test exercises cmake/fuzzers.cmake.
muster_test(fuzz.configures LABEL rest NEEDS schemas PROPERTIES COST 600 ${busy}
            COMMAND ${CMAKE_COMMAND} -G Ninja -S ${CMAKE_SOURCE_DIR} -DMUSTER_FUZZ=ON
                    -B ${CMAKE_CURRENT_BINARY_DIR}/fuzz_configured)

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
# Real senders, mail servers, an SMS gateway, an identity provider, a tracker, Kubernetes' API
# server and a generator of API clients.
muster_test(interop.rehearsal LABEL interop NEEDS whole_demo
            COMMAND ${here}/interop/run.sh rehearsal ${muster})
foreach(name zabbix senders mail monitors kannel glewlwyd gitea kubernetes openapi)
  muster_test(interop.${name} LABEL interop NEEDS muster
              COMMAND ${here}/interop/run.sh ${name} ${muster})
endforeach()
# Three sites in network namespaces. Each fault lasts for the minutes that a self-alert takes.
muster_test(interop.sites LABEL interop NEEDS muster PROPERTIES TIMEOUT 5400
            COMMAND ${here}/interop/run.sh sites ${muster})
# Installation from the archives, with Docker, and from the package in a virtual machine.
# `./run interop` makes the cross build for arm64 first.
if(TARGET package_files)
  add_custom_target(package_contents)
  add_dependencies(package_contents muster-bench muster-demo muster-sim package_files)
  foreach(name archive arm64 docker systemd)
    muster_test(interop.${name} LABEL interop NEEDS package_contents PROPERTIES TIMEOUT 3600 ${busy}
                COMMAND ${here}/interop/run.sh ${name} ${muster})
  endforeach()
endif()
muster_test(interop.webkit LABEL interop NEEDS muster-demo PROPERTIES ${busy}
            COMMAND ${here}/interop/run.sh webkit ${muster})

# Static checks of the Helm chart and of the GitHub workflow.
muster_test(deploy.chart LABEL rest NEEDS muster COMMAND ${here}/node/deploy/chart.sh ${muster})
muster_test(deploy.workflow LABEL rest NEEDS schemas COMMAND ${here}/node/deploy/workflow.sh)

# A clone with CRLF, a release with outdated libraries, and ./run on other systems.
foreach(name clone libraries systems)
  muster_test(deploy.${name} LABEL rest NEEDS schemas COMMAND ${here}/node/deploy/${name}.sh)
endforeach()

muster_test(bench.page LABEL rest NEEDS schemas COMMAND node ${here}/bench/support/page_test.mjs)

# Checks the alert rules and the dashboard against running peers.
muster_test(deploy.monitoring LABEL rest NEEDS muster-demo PROPERTIES COST 100
            COMMAND ${here}/node/deploy/monitoring.sh ${out}/deploy ${muster})

# Checks the app manifest against Slack's types.
muster_test(app.manifest LABEL rest NEEDS muster
            COMMAND ${here}/cluster/app/manifest_types.sh ${muster} ${out}/manifest_types)

# Checks the incident features' messages and views against Slack's types.
muster_test(app.payloads LABEL rest NEEDS node_test
            PROPERTIES FIXTURES_REQUIRED MUSTER_PAYLOADS COST 600 ${busy}
            COMMAND ${here}/node/replica/incident/payload_types.sh ${out}/traffic/MUSTER_PAYLOADS
                    ${out}/payload_types)

# Checks the API tests' requests and responses against docs/openapi.yaml.
muster_test(api.openapi LABEL rest NEEDS node_test
            PROPERTIES FIXTURES_REQUIRED MUSTER_API_LOG COST 600 ${busy}
            COMMAND ${here}/node/replica/api/openapi.sh ${out}/traffic/MUSTER_API_LOG ${out}/openapi)

# The web console in Chromium, against the demo's three peers. Each browser takes most of a core.
foreach(name story markup oidc setup editing review status paging outage alerts silences
             changes home history declare playbooks team groups navigation away terminal start
             programs)
  muster_test(browser.${name} LABEL rest NEEDS muster-demo PROPERTIES COST 500 ${busy}
              COMMAND ${here}/browser/run.sh ${name}_test ${muster})
endforeach()

# The demo's page and a rehearsal also run the simulator.
add_custom_target(whole_demo)
add_dependencies(whole_demo muster-demo muster-sim)
foreach(name demo rehearsal)
  muster_test(browser.${name} LABEL rest NEEDS whole_demo PROPERTIES COST 500 ${busy}
              COMMAND ${here}/browser/run.sh ${name}_test ${muster})
endforeach()

# Builds the Debian package from the existing binaries and checks it.
if(TARGET package_files)
  muster_test(deploy.package LABEL rest NEEDS package_contents PROPERTIES COST 100
              COMMAND ${here}/node/deploy/package.sh ${CMAKE_BINARY_DIR} ${out}/package)
endif()

# The style checks link none of Muster's libraries, so they run even if those do not compile.
file(GLOB style_tests CONFIGURE_DEPENDS *_test.cc)
muster_test_program(tidy_test ${style_tests} support/folder_rules.cc support/source_text.cc)
target_link_libraries(tidy_test PRIVATE test_places)
muster_entries(tidy_test tidy SPLIT suite LABELS quick COST 800 SOURCES ${style_tests})

# Tests that start real processes of this build's muster. Those in smoke/ need no other program.
muster_sources(smoke_sources cluster/smoke)
muster_test_program(smoke_test ${smoke_sources} cluster/cluster.cc)
target_link_libraries(smoke_test PRIVATE demo test_support test_places)
muster_prefer_optimized(smoke_test ${peer_libraries} fake_slack test_support)
add_dependencies(smoke_test muster-demo)
muster_entries(smoke_test cluster SPLIT case WAITS LABELS quick cluster COST 200
               SOURCES ${smoke_sources})

muster_sources(cluster_sources cluster)
list(REMOVE_ITEM cluster_sources ${smoke_sources})
set(cluster_helpers ${cluster_sources})
list(FILTER cluster_sources INCLUDE REGEX "_test\\.cc$")
list(FILTER cluster_helpers EXCLUDE REGEX "_test\\.cc$")
muster_library(cluster_support "${cluster_helpers}" demo test_support test_places)
muster_test_program(cluster_test ${cluster_sources})
target_link_libraries(cluster_test PRIVATE cluster_support)
muster_prefer_optimized(cluster_test ${peer_libraries} fake_slack)
add_dependencies(cluster_test muster muster-bench muster-demo muster-sim)
muster_plantable(muster)
if(NOT MUSTER_SANITIZE)
  add_library(power_loss MODULE support/power_loss/power_loss.cc)
  target_link_libraries(power_loss PRIVATE atomic)  # clang calls it for a small atomic struct.
  add_dependencies(cluster_test power_loss)
endif()
muster_entries(cluster_test cluster SPLIT case WAITS LABELS rest cluster COST 200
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
use_jemalloc(bench_store_age)
muster_prefer_optimized(bench_store_age ${peer_libraries})
