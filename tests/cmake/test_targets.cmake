# Prints the build targets of the ctest entries with a label that match a filter, one on each line.
#
#   cmake -DBUILD=build/test -DLABEL=quick -DFILTER=VersionVector -P tests/cmake/test_targets.cmake
#
# The test programs may not exist yet, so the names of their entries are read from the sources. A
# filter that is only the name of a test's parameter matches nothing here.
cmake_minimum_required(VERSION 3.25)

# The index that discover.cmake has written calls these two functions. Before each call, it sets
# `labels`.

# The last part of a filter may be a parameter's name, and the first the name of an instantiation.
string(REGEX REPLACE "^([A-Za-z0-9_.]+/)?([A-Za-z0-9_]+[.][A-Za-z0-9_]+)(/[A-Za-z0-9_]+)?$" "\\2"
       FILTER "${FILTER}")

function(entry target name)
  if(LABEL IN_LIST labels AND name MATCHES "${FILTER}")
    set_property(GLOBAL APPEND PROPERTY targets ${target})
  endif()
endfunction()

function(program target prefix split)
  if(NOT LABEL IN_LIST labels)
    return()
  endif()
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
