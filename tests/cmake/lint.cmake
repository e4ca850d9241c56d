# The targets of `./run lint`: headers_alone, product_syntax and tidy. None is part of `all`.
if(MUSTER_FUZZ)
  return()
endif()

set(lint_folders crdt gossip slack node simulation tests)

# The settings of Muster's libraries. Linking the libraries instead would build them.
foreach(library demo simulation maelstrom test_support rapidcheck_gtest PkgConfig::GMIME)
  list(APPEND lint_includes $<TARGET_PROPERTY:${library},INTERFACE_INCLUDE_DIRECTORIES>)
  list(APPEND lint_definitions $<TARGET_PROPERTY:${library},INTERFACE_COMPILE_DEFINITIONS>)
endforeach()

# Adds a target that compiles the further arguments with those settings.
function(muster_lint_target target)
  add_library(${target} OBJECT EXCLUDE_FROM_ALL ${ARGN})
  set_target_properties(${target} PROPERTIES UNITY_BUILD OFF COMPILE_WARNING_AS_ERROR ON)
  target_compile_options(${target} PRIVATE -O0 -g0)
  target_include_directories(${target} SYSTEM PRIVATE ${lint_includes})
  target_compile_definitions(${target} PRIVATE ${lint_definitions})
  add_dependencies(${target} schemas)
endfunction()

# Sets `variable` to the project's files with the given extension, relative to the root.
function(muster_lint_files variable extension)
  list(TRANSFORM lint_folders APPEND /*.${extension} OUTPUT_VARIABLE patterns)
  file(GLOB_RECURSE files RELATIVE ${CMAKE_SOURCE_DIR} CONFIGURE_DEPENDS ${patterns})
  set(${variable} ${files} PARENT_SCOPE)
endfunction()

include(${CMAKE_CURRENT_LIST_DIR}/headers_alone.cmake)

# tidy runs clang-tidy on every source, including the tests. Most of its time goes into library
# headers, so sources are combined into a few large units. A source belongs to the unit named by the
# first pattern that matches its path. File-local names must be unique within a unit.
set(tidy_unit_patterns
    "tests/support/power_loss"  # Redefines functions of the C library.
    "slack/features/alerts/mail/mime"  # Has the macros of GLib.
    "tests/simulation/maelstrom"
    "tests/[^/.]+"
    "simulation/maelstrom"
    "node/cli"
    "node/demo"
    "[^/]+")
muster_lint_files(sources cc)
list(REMOVE_ITEM sources node/net/asio_impl.cc)  # Contains only library code.
foreach(source ${sources})
  foreach(pattern ${tidy_unit_patterns})
    if(source MATCHES "^${pattern}")
      set(unit ${CMAKE_MATCH_0})
      break()
    endif()
  endforeach()
  if(source MATCHES "^node/bench/")  # Its main() cannot share a unit with node/main.cc.
    set(unit node/cli)
  endif()
  list(APPEND tidy_units ${unit})
  set(text "#include \"${source}\"  // NOLINT(bugprone-suspicious-include)\n")
  if(unit STREQUAL "tests/bench")
    # Each benchmark has its own main(), and so gets a namespace. Its headers must stay outside.
    file(STRINGS ${CMAKE_SOURCE_DIR}/${source} includes REGEX "^#include ")
    list(JOIN includes "\n" includes)
    get_filename_component(name ${source} NAME_WE)
    set(text "${includes}\nnamespace bench_${name} {\n${text}}\n")
  endif()
  string(APPEND tidy_text_${unit} "${text}")
endforeach()
list(REMOVE_DUPLICATES tidy_units)

find_program(clang_tidy NAMES clang-tidy-22 NO_CACHE)

foreach(unit ${tidy_units})
  set(file ${CMAKE_BINARY_DIR}/tidy/${unit}.cc)
  file(CONFIGURE OUTPUT ${file} CONTENT "${tidy_text_${unit}}")
  set_source_files_properties(${file}.checked PROPERTIES SYMBOLIC ON)  # The script decides.
  add_custom_command(
    OUTPUT ${file}.checked
    COMMAND tests/lint/cached_tidy.sh ${CMAKE_BINARY_DIR} ${file} ${clang_tidy}
            --extra-arg=${clang_options}
            --extra-arg=-Wno-unknown-warning-option  # The compile command may be for g++.
            --extra-arg=-Wno-deprecated-declarations  # For RapidCheck. product_syntax reports them.
    WORKING_DIRECTORY ${CMAKE_SOURCE_DIR}
    COMMENT "clang-tidy ${unit}"
    VERBATIM)
  list(APPEND tidy_files ${file})
  list(APPEND tidy_runs ${file}.checked)
endforeach()

# Never built. It adds the units to compile_commands.json.
muster_lint_target(tidy_files ${tidy_files})
add_custom_target(tidy COMMAND ${CMAKE_SOURCE_DIR}/tests/lint/cached_tidy_test.sh ${clang_tidy}
                  DEPENDS ${tidy_runs} VERBATIM)
add_dependencies(tidy schemas)

# The tests are built with clang, so product_syntax checks that the package's compiler accepts the
# product too. It uses the package's own units, because other units could hide a missing include.
get_property(targets DIRECTORY PROPERTY BUILDSYSTEM_TARGETS)
foreach(target ${targets})
  get_target_property(type ${target} TYPE)
  if(type MATCHES "EXECUTABLE|STATIC_LIBRARY")
    list(APPEND syntax_files "$<FILTER:$<TARGET_PROPERTY:${target},SOURCES>,INCLUDE,/unity/|main[.]cc$>")
  endif()
endforeach()
list(APPEND syntax_files node/socket/web_socket.cc)
muster_lint_target(product_syntax ${syntax_files})
# Without optimization there is memory to spare, and g++ would collect garbage for a fifth of the time.
target_compile_options(product_syntax PRIVATE -fsyntax-only
                       $<$<CXX_COMPILER_ID:GNU>:--param=ggc-min-heapsize=1000000>)
