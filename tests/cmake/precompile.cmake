# Precompiles library headers for the debug and asan presets. The release build does not use them,
# so it still detects missing includes.
option(MUSTER_PRECOMPILE "precompile library headers; requires clang" OFF)
if(NOT MUSTER_PRECOMPILE)
  return()
endif()

get_property(targets DIRECTORY PROPERTY BUILDSYSTEM_TARGETS)
get_property(test_targets DIRECTORY tests PROPERTY BUILDSYSTEM_TARGETS)

# A precompiled header is valid for one optimization level only, so there are two. CLI11 is left
# out because its global objects would be compiled into every file.
file(CONFIGURE OUTPUT precompiled.cc CONTENT "")
foreach(name precompiled precompiled_unoptimized)
  add_library(${name} OBJECT ${CMAKE_CURRENT_BINARY_DIR}/precompiled.cc)
  target_link_libraries(${name} PRIVATE GTest::gmock rapidcheck rapidcheck_gtest)
  target_compile_options(${name} PRIVATE "SHELL:-Xclang -fno-pch-timestamp")  # Required by ccache.
  target_precompile_headers(${name} PRIVATE
    <algorithm> <chrono> <deque> <filesystem> <fstream> <functional> <iostream> <map> <optional>
    <set> <span> <thread> <variant> <boost/container/flat_set.hpp>
    <boost/container/small_vector.hpp> <boost/system/result.hpp> <nlohmann/json.hpp>
    <gmock/gmock.h> <gtest/gtest.h> <rapidcheck/gtest.h>)
endforeach()
target_compile_options(precompiled_unoptimized PRIVATE -O0)

foreach(target ${targets} ${test_targets})
  get_target_property(type ${target} TYPE)
  get_target_property(options ${target} COMPILE_OPTIONS)
  if(NOT type MATCHES "EXECUTABLE|STATIC_LIBRARY")
    continue()
  elseif("-O0" IN_LIST options)
    target_precompile_headers(${target} REUSE_FROM precompiled_unoptimized)
  else()
    target_precompile_headers(${target} REUSE_FROM precompiled)
  endif()
endforeach()
