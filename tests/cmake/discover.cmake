# Registers tests with ctest, and records what `./run test FILTER` must build for each.
#
# Every entry has the label "target:NAME" of the build target that it needs. test_targets.cmake
# finds the targets for a filter before anything is built, in the index that this file writes.

# ./run gives ctest two slots for each core. A test that keeps a core busy takes two, and one that
# mostly waits for real peers takes one. The busy ones have higher costs, so they run first and do
# not delay the peers' timers.
set(busy PROCESSORS 2)
# Seconds for one entry under `./run test --full`.
set(full_run_timeout 14400)

# The target <label>_tests builds what the entries with that label need.
function(muster_needed_for target)
  foreach(label ${ARGN})
    if(NOT TARGET ${label}_tests)
      add_custom_target(${label}_tests)
    endif()
    add_dependencies(${label}_tests ${target})
  endforeach()
endfunction()

function(muster_index_line labels line)
  set_property(GLOBAL APPEND_STRING PROPERTY muster_test_index "set(labels ${labels})\n${line}\n")
endfunction()

function(muster_write_index)
  get_property(index GLOBAL PROPERTY muster_test_index)
  file(CONFIGURE OUTPUT ${CMAKE_BINARY_DIR}/test_index.cmake CONTENT "${index}" @ONLY)
endfunction()
cmake_language(DEFER CALL muster_write_index)

# Adds one entry that runs a command. It is skipped if the command exits with 77.
function(muster_test name)
  cmake_parse_arguments(PARSE_ARGV 1 arg "" "NEEDS;LABEL" "COMMAND;PROPERTIES")
  add_test(NAME ${name} COMMAND ${arg_COMMAND})
  set_tests_properties(${name} PROPERTIES LABELS "${arg_LABEL};target:${arg_NEEDS}" TIMEOUT 1200
                                          SKIP_RETURN_CODE 77 ${arg_PROPERTIES})
  muster_needed_for(${arg_NEEDS} ${arg_LABEL})
  muster_index_line(${arg_LABEL} "entry(${arg_NEEDS} ${name})")
endfunction()

# Registers the tests of a GoogleTest program, which lists them when ctest starts. SPLIT is "suite"
# for entries named <name>.<suite>, or "case" for <name>.<suite>.<case>. Entries with a higher COST
# start first. WAITS marks entries that are not busy.
#
# RECORD has pairs of a variable and a pattern for entries. Those entries get a file
# in the folder traffic/<variable> in that variable, and set up the fixture of the same name.
function(muster_entries program name)
  cmake_parse_arguments(PARSE_ARGV 2 arg "WAITS" "SPLIT;COST" "LABELS;SOURCES;RECORD")
  muster_needed_for(${program} ${arg_LABELS})
  list(JOIN arg_SOURCES "\" \"" sources)
  muster_index_line("${arg_LABELS}" "program(${program} ${name} ${arg_SPLIT} \"${sources}\")")
  set(properties "LABELS \"${arg_LABELS};target:${program}\" COST ${arg_COST}")
  if(NOT arg_WAITS)
    string(APPEND properties " ${busy}")
  endif()
  string(CONFIGURE [=[
cmake_policy(VERSION 3.25)
set(program "$<TARGET_FILE:@program@>")
set(result "not built")
set(complaint "@CMAKE_COMMAND@" -E false)
if(EXISTS "${program}")
  set(complaint "${program}" --gtest_list_tests)
  execute_process(COMMAND "${program}" --gtest_list_tests OUTPUT_VARIABLE listing RESULT_VARIABLE result)
endif()
set(timeout 1200)
if(DEFINED ENV{MUSTER_TEST_FULL})
  set(timeout @full_run_timeout@)
endif()
set(entries "")
if(result STREQUAL "0")
  string(REGEX REPLACE " *#[^\n]*" "" listing "${listing}")
  string(REGEX MATCHALL "[^\n]+" lines "${listing}")
  foreach(line IN LISTS lines)
    if(line MATCHES "^([A-Za-z0-9_/]+)[.]$")
      set(suite "${CMAKE_MATCH_1}")
      if("@arg_SPLIT@" STREQUAL "suite")
        list(APPEND entries "${suite}.*")
      endif()
    elseif(line MATCHES "^  ([A-Za-z0-9_/]+)$" AND "@arg_SPLIT@" STREQUAL "case")
      list(APPEND entries "${suite}.${CMAKE_MATCH_1}")
    endif()
  endforeach()
endif()
# A match overrides a failure, so it requires that the skipped test was the only one.
set(skipped " 1 test from 1 test suite ran[^\n]*\n.  PASSED  . 0 tests.\n.  SKIPPED ")
foreach(entry IN LISTS entries)
  string(REGEX REPLACE "[.][*]$" "" entry_name "@name@.${entry}")
  add_test("${entry_name}" "${program}" "--gtest_brief=1" "--gtest_filter=${entry}")
  set_tests_properties("${entry_name}" PROPERTIES @properties@ TIMEOUT ${timeout}
                       SKIP_REGULAR_EXPRESSION "${skipped}")
  set(record "@arg_RECORD@")
  while(record)
    list(POP_FRONT record variable pattern)
    if(entry MATCHES "${pattern}")
      set(folder "@CMAKE_CURRENT_BINARY_DIR@/traffic/${variable}")
      file(MAKE_DIRECTORY "${folder}")
      string(MAKE_C_IDENTIFIER "${entry}" file)
      set_tests_properties("${entry_name}" PROPERTIES ENVIRONMENT "${variable}=${folder}/${file}"
                                                      FIXTURES_SETUP "${variable}")
    endif()
  endwhile()
endforeach()
if(NOT entries)  # Report a failure instead of silently running nothing.
  add_test("@program@.cannot_list_its_tests" ${complaint})
  set_tests_properties("@program@.cannot_list_its_tests" PROPERTIES @properties@)
endif()
]=] script @ONLY)
  set(file ${CMAKE_CURRENT_BINARY_DIR}/${program}_entries.cmake)
  file(GENERATE OUTPUT ${file} CONTENT "${script}")
  set_property(DIRECTORY APPEND PROPERTY TEST_INCLUDE_FILES ${file})
endfunction()
