# The targets of `./run lint`: headers_alone and tidy. Neither is part of `all`.
if(MUSTER_FUZZ)
  return()
endif()

set(lint_folders crdt gossip slack node simulation tests)
set(lint_libraries node simulation maelstrom test_support rapidcheck_gtest)

# Sets `variable` to the project's files with the given extension, relative to the root.
function(muster_lint_files variable extension)
  list(TRANSFORM lint_folders APPEND /*.${extension} OUTPUT_VARIABLE patterns)
  file(GLOB_RECURSE files RELATIVE ${CMAKE_SOURCE_DIR} CONFIGURE_DEPENDS ${patterns})
  set(${variable} ${files} PARENT_SCOPE)
endfunction()

# headers_alone checks that every header compiles by itself and can be included twice.
muster_lint_files(headers h)
foreach(header ${headers})
  set(file ${CMAKE_BINARY_DIR}/headers_alone/${header}.cc)
  file(CONFIGURE OUTPUT ${file} CONTENT "#include \"${header}\"\n#include \"${header}\"\n")
  list(APPEND header_files ${file})
endforeach()
add_library(headers_alone OBJECT EXCLUDE_FROM_ALL ${header_files})
set_target_properties(headers_alone PROPERTIES UNITY_BUILD OFF OPTIMIZE_DEPENDENCIES ON)
target_compile_options(headers_alone PRIVATE -O0 -g0)
target_link_libraries(headers_alone PRIVATE ${lint_libraries})

# tidy runs clang-tidy on every source, including the tests. Most of its time goes into library
# headers, so sources are combined into a few large units. A source belongs to the unit named by the
# first pattern that matches its path. File-local names must be unique within a unit.
set(tidy_unit_patterns
    "tests/bench/[^.]+"  # Each benchmark has its own main().
    "tests/support/power_loss"  # Redefines functions of the C library.
    "tests/[^/.]+"
    "simulation/maelstrom"
    "node/cli"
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
  list(APPEND tidy_units ${unit})
  string(APPEND tidy_text_${unit}
         "#include \"${source}\"  // NOLINT(bugprone-suspicious-include)\n")
endforeach()
list(REMOVE_DUPLICATES tidy_units)

foreach(unit ${tidy_units})
  set(file ${CMAKE_BINARY_DIR}/tidy/${unit}.cc)
  file(CONFIGURE OUTPUT ${file} CONTENT "${tidy_text_${unit}}")
  # The dependency file reruns a unit when anything it includes changes. clang-tidy drops -MD, so
  # the options go directly to the preprocessor.
  add_custom_command(
    OUTPUT ${file}.ok
    COMMAND clang-tidy --quiet -p ${CMAKE_BINARY_DIR}
            --extra-arg=-Wno-unknown-warning-option  # The compile command may be for g++.
            --extra-arg=-Wp,-dependency-file,${file}.d,-MT,${file}.ok,-sys-header-deps ${file}
    COMMAND ${CMAKE_COMMAND} -E touch ${file}.ok
    DEPENDS ${file} ${CMAKE_SOURCE_DIR}/.clang-tidy
    DEPFILE ${file}.d
    COMMENT "clang-tidy ${unit}"
    VERBATIM)
  list(APPEND tidy_files ${file})
  list(APPEND tidy_stamps ${file}.ok)
endforeach()

# Never built. It adds the units to compile_commands.json.
add_library(tidy_files OBJECT EXCLUDE_FROM_ALL ${tidy_files})
set_target_properties(tidy_files PROPERTIES UNITY_BUILD OFF)
target_link_libraries(tidy_files PRIVATE ${lint_libraries})
add_custom_target(tidy DEPENDS ${tidy_stamps})
add_dependencies(tidy test_support)  # Generates all schema headers.
