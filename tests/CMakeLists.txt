# Tests mirror the source: tests/<folder>/noun_test.cc. For each folder two programs, chosen by file
# name, and beside them tidy_test (style), cluster_test (real processes) and bench_<name>:
#
#   <folder>_test        label fast   every other *_test.cc
#   <folder>_slow_test   label slow   *_law_test.cc and *_exhaustive_test.cc
#   cluster_test         label slow   tests/cluster/*_test.cc
#
# ctest has one entry per suite of a fast program and one per case of a slow one, found by asking
# the program when ctest starts: no cost while building, and two cores are kept busy to the end.
# A folder that has no such file has no such program.

# A program for each file of tests/fuzz, which is all that is built for ./run fuzz. Each links no more
# than it needs: clang compiles everything anew.
if(MUSTER_FUZZ)
  file(GLOB fuzz_sources CONFIGURE_DEPENDS fuzz/*.cc)
  list(FILTER fuzz_sources EXCLUDE REGEX "_test\\.cc$")
  foreach(source ${fuzz_sources})
    get_filename_component(name ${source} NAME_WE)
    add_executable(fuzz_${name} EXCLUDE_FROM_ALL ${source})
    target_link_libraries(fuzz_${name} PRIVATE replica -fsanitize=fuzzer)
  endforeach()
  target_sources(fuzz_peer PRIVATE support/gossip/hostile_peer.cc)
  target_sources(fuzz_content PRIVATE support/replica_cluster.cc support/store_view.cc)
  foreach(name backup config http)
    target_link_libraries(fuzz_${name} PRIVATE node)
  endforeach()
  return()
endif()

# Cases of a program become ctest entries named <name>.<suite> or, split by case, <name>.<suite>.<case>.
function(muster_entries program name split properties)
  string(CONFIGURE [=[
cmake_policy(VERSION 3.25)
set(program "$<TARGET_FILE:@program@>")
set(result "not built")
set(complaint "@CMAKE_COMMAND@" -E false)
if(EXISTS "${program}")
  set(complaint "${program}" --gtest_list_tests)
  execute_process(COMMAND "${program}" --gtest_list_tests OUTPUT_VARIABLE listing RESULT_VARIABLE result)
endif()
set(entries "")
if(result STREQUAL "0")
  string(REGEX REPLACE " *#[^\n]*" "" listing "${listing}")
  string(REGEX MATCHALL "[^\n]+" lines "${listing}")
  foreach(line IN LISTS lines)
    if(line MATCHES "^([A-Za-z0-9_/]+)[.]$")
      set(suite "${CMAKE_MATCH_1}")
      if("@split@" STREQUAL "suite")
        list(APPEND entries "${suite}.*")
      endif()
    elseif(line MATCHES "^  ([A-Za-z0-9_/]+)$" AND "@split@" STREQUAL "case")
      list(APPEND entries "${suite}.${CMAKE_MATCH_1}")
    endif()
  endforeach()
endif()
foreach(entry IN LISTS entries)
  string(REGEX REPLACE "[.][*]$" "" entry_name "@name@.${entry}")
  add_test("${entry_name}" "${program}" "--gtest_brief=1" "--gtest_filter=${entry}")
  set_tests_properties("${entry_name}" PROPERTIES @properties@)
endforeach()
if(NOT entries)  # A program that cannot be asked must not look like a program without tests.
  add_test("@program@.cannot_list_its_tests" ${complaint})
  set_tests_properties("@program@.cannot_list_its_tests" PROPERTIES @properties@)
endif()
]=] script @ONLY)
  set(file ${CMAKE_CURRENT_BINARY_DIR}/${program}_entries.cmake)
  file(GENERATE OUTPUT ${file} CONTENT "${script}")
  set_property(DIRECTORY APPEND PROPERTY TEST_INCLUDE_FILES ${file})
endfunction()

# Neither limit is a promise of speed: they end a test that hangs, also under a sanitizer.
set(fast_properties "LABELS fast TIMEOUT 600")
set(slow_properties "LABELS slow TIMEOUT 1200 COST 100")  # COST: start the long ones first.
set(cluster_properties "LABELS \"slow;cluster\" TIMEOUT 1200 COST 200 PROCESSORS 2")

# Where things lie is told in one small file (support/places.h): a definition for the compiler would have
# ccache miss every test in another folder.
set(places ${CMAKE_CURRENT_BINARY_DIR}/places.cc)
set(place_source_dir ${CMAKE_SOURCE_DIR})
set(place_muster_binary $<TARGET_FILE:muster>)
set(place_maelstrom_binary $<TARGET_FILE:muster-maelstrom>)
set(place_bench_dir ${CMAKE_CURRENT_BINARY_DIR})
set(place_power_loss_shim "")
if(NOT MUSTER_SANITIZE)  # A sanitizer's runtime wants to be the first that is preloaded.
  set(place_power_loss_shim $<TARGET_FILE:power_loss>)
endif()
set(definitions "#include \"tests/support/places.h\"\n")
foreach(place source_dir muster_binary maelstrom_binary bench_dir power_loss_shim)
  string(APPEND definitions "const std::string& tests::${place}() {\n"
                            "  static const std::string kPlace = \"${place_${place}}\";\n"
                            "  return kPlace;\n}\n")
endforeach()
file(GENERATE OUTPUT ${places} CONTENT "${definitions}")
add_library(test_places STATIC ${places})

add_custom_target(fast_tests)  # What the sanitizer runs build.

function(muster_test_program program)
  add_executable(${program} ${ARGN})
  muster_group_by_folder(${program})
  target_link_libraries(${program} PRIVATE GTest::gmock GTest::gtest_main rapidcheck rapidcheck_gtest)
  target_link_libraries(${program} PRIVATE test_places)
endfunction()

# Optimizing test bodies takes longer than running them. The libraries they call stay optimized.
function(muster_unoptimized program)
  target_compile_options(${program} PRIVATE -O0)
endfunction()

# A program of the build with planted bugs runs with the bug that MUSTER_PLANT names.
function(muster_plantable program)
  if(MUSTER_PLANTED)
    target_sources(${program} PRIVATE support/planted/planted.cc)
    target_link_libraries(${program} PRIVATE simulation)
  endif()
endfunction()

# The test programs of one folder, linked with the libraries that follow it.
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
    muster_unoptimized(${folder}_test)
    muster_plantable(${folder}_test)
    add_dependencies(fast_tests ${folder}_test)
    muster_entries(${folder}_test ${folder} suite "${fast_properties}")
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
muster_library(test_support "${support_sources}" link_tap replica GTest::gmock rapidcheck)
muster_schemas(test_support tests/gossip/recorded/v1)
muster_schemas(test_support tests/gossip/later)

muster_tests(crdt crdt)
muster_tests(gossip gossip)
muster_tests(slack slack)
muster_tests(node node)
muster_tests(simulation simulation maelstrom)
muster_tests(fuzz node)
# What ./run fuzz builds is described above, and no other test goes there.
add_test(NAME fuzz.configures
         COMMAND ${CMAKE_COMMAND} -G Ninja -S ${CMAKE_SOURCE_DIR} -DMUSTER_FUZZ=ON
                 -B ${CMAKE_CURRENT_BINARY_DIR}/fuzz_configured)
set_tests_properties(fuzz.configures PROPERTIES LABELS fast TIMEOUT 300)
add_dependencies(simulation_test muster-maelstrom muster-sim)

# Each seed in two processes, which must agree on every step. ./run soak has longer runs.
add_test(NAME simulation.seeds
         COMMAND muster-sim --seeds 500 --twice --minutes 5 --every-mark)
set_tests_properties(simulation.seeds PROPERTIES LABELS slow TIMEOUT 1200 COST 300 PROCESSORS 2)
# Over LMDB's own files, where disks and power fail often.
add_test(NAME simulation.lmdb_seeds
         COMMAND muster-sim --store lmdb --seeds 20 --twice --minutes 2 --faults
                 crash,power-loss,all-down,disk-error,disk-full,lying-disk,rollback,wipe)
set_tests_properties(simulation.lmdb_seeds PROPERTIES LABELS slow TIMEOUT 600 PROCESSORS 2)
# What runs here runs the same, step by step, as another build: other optimisation, other memory.
# ./run test builds that one; of another commit it says nothing about this.
if(MUSTER_SANITIZE STREQUAL "address")
  add_test(NAME simulation.other_build
           COMMAND muster-sim --seeds 4 --minutes 5 --against
                   ${CMAKE_SOURCE_DIR}/build/release/muster-sim)
  set_tests_properties(simulation.other_build PROPERTIES LABELS fast TIMEOUT 300
                       SKIP_REGULAR_EXPRESSION "File does not exist|it is of another commit")
endif()

# The Kubernetes manifest against the schemas of Kubernetes, which npm fetches once.
add_test(NAME deploy.kubernetes COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/node/deploy/kubernetes.sh
                                        ${CMAKE_CURRENT_BINARY_DIR}/kubernetes)
set_tests_properties(deploy.kubernetes PROPERTIES LABELS slow TIMEOUT 600 SKIP_RETURN_CODE 77)

# The package that ./run package makes. It takes what the build has, and waits for nothing else.
if(TARGET package_files)
  add_test(NAME deploy.package COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/node/deploy/package.sh
                                       ${CMAKE_BINARY_DIR} ${CMAKE_CURRENT_BINARY_DIR}/package)
  set_tests_properties(deploy.package PROPERTIES LABELS slow TIMEOUT 600 SKIP_RETURN_CODE 77)
endif()

# Style needs no library, so that it can be asked while a library does not compile.
muster_test_program(tidy_test tidy_test.cc support/folder_rules.cc support/source_text.cc)
add_dependencies(fast_tests tidy_test)
muster_entries(tidy_test tidy suite "${fast_properties}")

# Tests that start real processes of this build's muster.
muster_sources(cluster_sources cluster)
set(cluster_helpers ${cluster_sources})
list(FILTER cluster_sources INCLUDE REGEX "_test\\.cc$")
list(FILTER cluster_helpers EXCLUDE REGEX "_test\\.cc$")
muster_library(cluster_support "${cluster_helpers}" node test_support test_places)
muster_unoptimized(cluster_support)
muster_test_program(cluster_test ${cluster_sources})
target_link_libraries(cluster_test PRIVATE cluster_support)
muster_unoptimized(cluster_test)
add_dependencies(cluster_test muster)
muster_plantable(muster)
if(NOT MUSTER_SANITIZE)
  add_library(power_loss MODULE support/power_loss/power_loss.cc)
  add_dependencies(cluster_test power_loss)
endif()
muster_entries(cluster_test cluster case "${cluster_properties}")

# `./run upgrade-test` builds and runs this program. It is not registered with ctest.
muster_sources(upgrade_sources upgrade)
if(upgrade_sources)
  muster_test_program(upgrade_test EXCLUDE_FROM_ALL ${upgrade_sources})
  target_link_libraries(upgrade_test PRIVATE cluster_support)
  muster_unoptimized(upgrade_test)
  add_dependencies(upgrade_test muster)
endif()

# Benchmarks are programs, never tests: ./run bench <name>.
file(GLOB bench_sources CONFIGURE_DEPENDS bench/*.cc)
foreach(source ${bench_sources})
  get_filename_component(name ${source} NAME_WE)
  add_executable(bench_${name} ${source})
  target_link_libraries(bench_${name} PRIVATE node test_support test_places)
endforeach()
use_jemalloc(bench_documents)  # As muster does: a fifth of a join is the allocator's.
# Runs the program itself, and two others of these.
add_dependencies(bench_replication muster bench_wire bench_documents)
