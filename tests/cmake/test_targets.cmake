# Prints the build targets of the ctest entries that match a filter, one on each line.
#
#   cmake -DBUILD=build/test -DFILTER=VersionVector -P tests/cmake/test_targets.cmake
#
# The test programs may not exist yet, so the names of their entries are read from the sources. A
# filter that needs the name of a test's parameter matches nothing here.
cmake_minimum_required(VERSION 3.25)

# The index that discover.cmake has written calls these two functions.

function(entry target name)
  if(name MATCHES "${FILTER}")
    set_property(GLOBAL APPEND PROPERTY targets ${target})
  endif()
endfunction()

function(program target prefix split)
  set(pair "\\([ \n]*([A-Za-z0-9_]+),[ \n]*([A-Za-z0-9_]+)")
  foreach(source ${ARGN})
    file(READ ${source} text)
    string(REGEX MATCHALL "\n[A-Z_]*TEST[A-Z_]*${pair}" macros "${text}")
    foreach(macro ${macros})
      string(REGEX MATCH "${pair}" ignored "${macro}")
      set(first ${CMAKE_MATCH_1})
      set(second ${CMAKE_MATCH_2})
      if(macro MATCHES "^.INSTANTIATE")
        entry(${target} ${prefix}.${first}/${second})
      elseif(split STREQUAL "case")
        entry(${target} ${prefix}.${first}.${second})
      else()
        entry(${target} ${prefix}.${first})
      endif()
    endforeach()
  endforeach()
endfunction()

include(${BUILD}/test_index.cmake)
get_property(targets GLOBAL PROPERTY targets)
list(REMOVE_DUPLICATES targets)
foreach(target ${targets})
  execute_process(COMMAND ${CMAKE_COMMAND} -E echo ${target})
endforeach()
