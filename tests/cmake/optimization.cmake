# Chooses the targets that are optimized, and precompiles headers for the others. Optimization at
# least doubles the time to compile a file, and most code runs too briefly to repay that.
set(MUSTER_OPTIMIZE_ONLY "" CACHE STRING "the libraries to optimize; empty for all but the tests")
option(MUSTER_PRECOMPILE "precompile library headers for unoptimized targets; requires clang" OFF)
if(MUSTER_FUZZ)
  return()
endif()

# Adds a target whose precompiled header other targets reuse. CLI11 is left out, because its global
# objects would be compiled into every file.
function(muster_precompile name)
  file(CONFIGURE OUTPUT precompiled.cc CONTENT "")
  add_library(${name} OBJECT EXCLUDE_FROM_ALL ${CMAKE_CURRENT_BINARY_DIR}/precompiled.cc)
  target_compile_options(${name} PRIVATE -O0 "SHELL:-Xclang -fno-pch-timestamp")  # For ccache.
  target_precompile_headers(${name} PRIVATE
    <algorithm> <chrono> <deque> <filesystem> <fstream> <functional> <iostream> <map> <optional>
    <set> <span> <thread> <variant> <boost/container/flat_set.hpp>
    <boost/container/small_vector.hpp> <boost/system/result.hpp> <nlohmann/json.hpp> ${ARGN})
endfunction()

get_property(product_targets DIRECTORY PROPERTY BUILDSYSTEM_TARGETS)
get_property(test_targets DIRECTORY tests PROPERTY BUILDSYSTEM_TARGETS)
if(MUSTER_PRECOMPILE)
  muster_precompile(precompiled)
  muster_precompile(precompiled_tests <gmock/gmock.h> <gtest/gtest.h> <rapidcheck/gtest.h>)
  target_link_libraries(precompiled_tests PRIVATE GTest::gmock rapidcheck rapidcheck_gtest)
endif()

set(optimized ${MUSTER_OPTIMIZE_ONLY})
if(CMAKE_BUILD_TYPE STREQUAL "Debug" AND NOT CMAKE_CXX_FLAGS_DEBUG MATCHES "-O")
  set(optimized "")
elseif(NOT optimized)
  set(optimized ${product_targets} ${test_targets})
  list(FILTER optimized EXCLUDE REGEX "_test$|^cluster_support$")
endif()

foreach(target ${product_targets} ${test_targets})
  get_target_property(type ${target} TYPE)
  if(MUSTER_TIERS AND type MATCHES "EXECUTABLE|STATIC_LIBRARY")
    muster_link_by_program(${target})
  endif()
  if(target IN_LIST optimized OR target MATCHES "_optimized$" OR
     NOT type MATCHES "EXECUTABLE|STATIC_LIBRARY")
    continue()
  endif()
  target_compile_options(${target} PRIVATE -O0)
  if(MUSTER_PRECOMPILE AND target IN_LIST test_targets)
    target_precompile_headers(${target} REUSE_FROM precompiled_tests)
  elseif(MUSTER_PRECOMPILE)
    target_precompile_headers(${target} REUSE_FROM precompiled)
  endif()
endforeach()
