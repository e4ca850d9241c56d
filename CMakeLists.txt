# One static library per folder, one program `muster`, and the tests. `./run` drives all of this.
cmake_minimum_required(VERSION 3.25)
# C as well: Cap'n Proto's package file looks for libatomic with the C compiler.
project(muster VERSION 0.2.0 LANGUAGES C CXX)

set(CMAKE_CXX_STANDARD 20)
set(CMAKE_CXX_STANDARD_REQUIRED ON)
set(CMAKE_CXX_EXTENSIONS OFF)
set(CMAKE_EXPORT_COMPILE_COMMANDS ON)

find_program(MUSTER_CCACHE ccache)
if(MUSTER_CCACHE)
  # A miss costs no second run of the preprocessor (DEPEND), and large files are hashed once
  # (INODECACHE). Without that SLOPPINESS nothing with a precompiled header is kept.
  set(CMAKE_CXX_COMPILER_LAUNCHER env CCACHE_DEPEND=1 CCACHE_INODECACHE=1
                                  CCACHE_SLOPPINESS=pch_defines,time_macros ${MUSTER_CCACHE})
  set(CMAKE_C_COMPILER_LAUNCHER ${CMAKE_CXX_COMPILER_LAUNCHER})
endif()
find_program(MUSTER_MOLD mold)
if(MUSTER_MOLD)
  add_link_options(-fuse-ld=mold)
endif()
add_compile_options(-Wall -Wextra -Wpedantic -Werror -Wno-missing-field-initializers)
if(CMAKE_UNITY_BUILD)  # Several sources as one: g++ takes all but the first for headers.
  add_compile_options($<$<CXX_COMPILER_ID:GNU>:-Wno-subobject-linkage>)
endif()

# address: ASan and UBSan together. thread: TSan, whose fence warning is about Asio, not Muster.
set(MUSTER_SANITIZE "" CACHE STRING "empty, address or thread")
if(MUSTER_SANITIZE STREQUAL "address")
  # Beside a sanitizer g++ takes what it is sure of otherwise for uninitialized.
  add_compile_options(-fsanitize=address,undefined -fno-sanitize-recover=all -fno-omit-frame-pointer
                      -Wno-maybe-uninitialized)
  add_link_options(-fsanitize=address,undefined)
elseif(MUSTER_SANITIZE STREQUAL "thread")
  add_compile_options(-fsanitize=thread -fno-omit-frame-pointer -Wno-tsan)
  add_link_options(-fsanitize=thread)
elseif(MUSTER_SANITIZE)
  message(FATAL_ERROR "MUSTER_SANITIZE is '${MUSTER_SANITIZE}'; it can be empty, address or thread")
endif()

# Bugs put in on purpose, for muster-sim to find (crdt/base/planted.h). Never in what is installed.
option(MUSTER_PLANTED "let muster-sim switch planted bugs on" OFF)
if(MUSTER_PLANTED)
  add_compile_definitions(MUSTER_PLANTED)
endif()

# Programs of libFuzzer instead of the tests; clang only.
option(MUSTER_FUZZ "build tests/fuzz for ./run fuzz" OFF)
if(MUSTER_FUZZ)
  # The library's own checks: an empty optional that is read, an index beyond the end.
  add_compile_definitions(MUSTER_FUZZ _GLIBCXX_ASSERTIONS)
  add_compile_options(-fsanitize=fuzzer-no-link,address,undefined -fno-sanitize-recover=all
                      -fno-sanitize=vptr -Wno-error)  # Warnings are the other compiler's matter.
  add_link_options(-fsanitize=address,undefined)
endif()

find_package(PkgConfig REQUIRED)
find_package(Threads REQUIRED)
find_package(Boost 1.81 REQUIRED)
find_package(CapnProto REQUIRED)
find_package(nlohmann_json REQUIRED)
find_package(spdlog REQUIRED)
find_package(CLI11 REQUIRED)
find_package(OpenSSL REQUIRED)
find_package(CURL REQUIRED)
find_package(absl REQUIRED)
find_package(GTest REQUIRED)
find_package(rapidcheck REQUIRED)
pkg_check_modules(LMDB REQUIRED IMPORTED_TARGET lmdb)
pkg_check_modules(JEMALLOC REQUIRED IMPORTED_TARGET jemalloc)
pkg_check_modules(SODIUM REQUIRED IMPORTED_TARGET libsodium)
pkg_check_modules(EDIT REQUIRED IMPORTED_TARGET libedit)
pkg_check_modules(SECCOMP REQUIRED IMPORTED_TARGET libseccomp)

include_directories(${CMAKE_CURRENT_SOURCE_DIR})

# Sets `variable` to the C++ sources in the given folders and their subfolders.
function(muster_sources variable)
  list(TRANSFORM ARGN APPEND /*.cc)
  file(GLOB_RECURSE sources CONFIGURE_DEPENDS ${ARGN})
  set(${variable} ${sources} PARENT_SCOPE)
endfunction()

# In a unity build, compiles each folder of `target` as one file. Unlike batches of a fixed size,
# these groups do not change when a file is added to another folder, so ccache keeps its results.
function(muster_group_by_folder target)
  set_target_properties(${target} PROPERTIES UNITY_BUILD_MODE GROUP)
  get_target_property(sources ${target} SOURCES)
  foreach(source ${sources})
    get_filename_component(path ${source} ABSOLUTE)
    file(RELATIVE_PATH path ${CMAKE_SOURCE_DIR} ${path})
    get_filename_component(folder ${path} DIRECTORY)
    string(MAKE_C_IDENTIFIER ${folder} group)
    set_source_files_properties(${source} PROPERTIES UNITY_GROUP ${group})
  endforeach()
endfunction()

# A static library of `sources`. Further arguments are its public dependencies.
function(muster_library name sources)
  add_library(${name} STATIC ${sources})
  target_link_libraries(${name} PUBLIC ${ARGN})
  muster_group_by_folder(${name})
endfunction()

# Compiles every Cap'n Proto schema of `folder` into `target`; "<folder>/<schema>.h" is the header.
function(muster_schemas target folder)
  file(GLOB schemas CONFIGURE_DEPENDS ${CMAKE_SOURCE_DIR}/${folder}/*.capnp)
  set(CAPNPC_SRC_PREFIX ${CMAKE_SOURCE_DIR})
  set(CAPNPC_OUTPUT_DIR ${CMAKE_CURRENT_BINARY_DIR}/schema)
  set(CAPNPC_IMPORT_DIRS ${CMAKE_SOURCE_DIR})
  file(MAKE_DIRECTORY ${CAPNPC_OUTPUT_DIR}/${folder})
  capnp_generate_cpp(generated headers ${schemas})
  set_source_files_properties(${generated} PROPERTIES COMPILE_OPTIONS -w)
  target_sources(${target} PRIVATE ${generated} ${headers})
  target_include_directories(${target} SYSTEM PUBLIC ${CAPNPC_OUTPUT_DIR})
  target_link_libraries(${target} PUBLIC CapnProto::capnp)
endfunction()

muster_sources(crdt_sources crdt)
muster_library(crdt "${crdt_sources}" Boost::headers PkgConfig::SODIUM)
muster_schemas(crdt crdt/codec)

muster_sources(gossip_sources gossip)
muster_library(gossip "${gossip_sources}" crdt)
muster_schemas(gossip gossip/protocol)

muster_sources(slack_sources slack)
muster_library(slack "${slack_sources}" crdt OpenSSL::Crypto nlohmann_json::nlohmann_json)

# The replica and the engine that drives it, without sockets or files.
muster_sources(replica_sources node/core node/state node/admin node/replica node/engine)
muster_library(replica "${replica_sources}" gossip slack absl::btree absl::flat_hash_set)

# The store on disk and the operating system wrappers. The simulator links them too.
muster_sources(lmdb_sources node/os node/disk)
muster_library(lmdb_store "${lmdb_sources}" replica PkgConfig::LMDB PkgConfig::SECCOMP
               spdlog::spdlog Threads::Threads)

muster_sources(node_sources node)
list(REMOVE_ITEM node_sources ${replica_sources} ${lmdb_sources}
                              ${CMAKE_CURRENT_SOURCE_DIR}/node/main.cc)
muster_library(node "${node_sources}" lmdb_store CLI11::CLI11 CURL::libcurl OpenSSL::SSL
               PkgConfig::EDIT)
set_source_files_properties(node/net/asio_impl.cc PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
# Asio and Beast are compiled once, in one file of node; every user must see the same definitions.
target_compile_definitions(node PUBLIC BOOST_ASIO_SEPARATE_COMPILATION
                                       BOOST_BEAST_SEPARATE_COMPILATION BOOST_ASIO_NO_DEPRECATED)

# A sanitizer brings an allocator of its own.
function(use_jemalloc target)
  if(NOT MUSTER_SANITIZE)
    target_link_libraries(${target} PRIVATE -Wl,--no-as-needed PkgConfig::JEMALLOC -Wl,--as-needed)
  endif()
endfunction()

add_executable(muster node/main.cc)
target_link_libraries(muster PRIVATE node)
use_jemalloc(muster)

# Apart, for tests of gossip: whoever links the simulator gets its stand-ins for libsodium's work.
muster_library(link_tap simulation/cluster/link_tap.cc gossip)

muster_sources(simulation_sources simulation)
muster_sources(maelstrom_sources simulation/maelstrom)
list(REMOVE_ITEM simulation_sources ${maelstrom_sources}
                                    ${CMAKE_CURRENT_SOURCE_DIR}/simulation/cluster/link_tap.cc
                                    ${CMAKE_CURRENT_SOURCE_DIR}/simulation/cli/main.cc)
muster_library(simulation "${simulation_sources}" replica lmdb_store link_tap
               nlohmann_json::nlohmann_json)

add_executable(muster-sim simulation/cli/main.cc)
target_link_libraries(muster-sim PRIVATE simulation CLI11::CLI11)
use_jemalloc(muster-sim)
# A seed means something only together with the commit: asked for in every build, and compiled
# again only where it changed (simulation/cli/commit.h).
set(commit_cc ${CMAKE_CURRENT_BINARY_DIR}/commit.cc)
file(CONFIGURE OUTPUT ${CMAKE_CURRENT_BINARY_DIR}/commit.cmake @ONLY CONTENT [=[
execute_process(COMMAND git -C "@CMAKE_CURRENT_SOURCE_DIR@" describe --always --dirty --exclude=*
                OUTPUT_VARIABLE commit OUTPUT_STRIP_TRAILING_WHITESPACE ERROR_QUIET)
if(NOT commit)
  set(commit unknown)
endif()
file(CONFIGURE OUTPUT "@commit_cc@" CONTENT
     "#include \"simulation/cli/commit.h\"\n\nconst char* const simulation::kCommit = \"${commit}\";\n")
]=])
add_custom_target(commit COMMAND ${CMAKE_COMMAND} -P ${CMAKE_CURRENT_BINARY_DIR}/commit.cmake
                  BYPRODUCTS ${commit_cc} VERBATIM)
target_sources(muster-sim PRIVATE ${commit_cc})
set_source_files_properties(${commit_cc} PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
add_dependencies(muster-sim commit)

list(REMOVE_ITEM maelstrom_sources ${CMAKE_CURRENT_SOURCE_DIR}/simulation/maelstrom/main.cc)
muster_library(maelstrom "${maelstrom_sources}" replica nlohmann_json::nlohmann_json)
add_executable(muster-maelstrom simulation/maelstrom/main.cc)
target_link_libraries(muster-maelstrom PRIVATE maelstrom simulation)

if(NOT MUSTER_SANITIZE AND NOT MUSTER_PLANTED AND NOT MUSTER_FUZZ)
  include(node/deploy/package.cmake)  # What `./run package` makes; tests/ asks for it.
endif()

enable_testing()
add_subdirectory(tests)

# The headers of libraries, read once instead of by each file: two fifths less CPU. In the debug build
# alone, so that the others still notice a file that does not include what it uses. CLI11 is left out:
# its globals would be compiled into every file.
option(MUSTER_PRECOMPILE "precompile the headers of libraries; clang only" OFF)
if(MUSTER_PRECOMPILE)
  file(CONFIGURE OUTPUT precompiled.cc CONTENT "")
  add_library(precompiled OBJECT ${CMAKE_CURRENT_BINARY_DIR}/precompiled.cc)
  target_link_libraries(precompiled PRIVATE GTest::gmock rapidcheck rapidcheck_gtest)
  target_compile_options(precompiled PRIVATE "SHELL:-Xclang -fno-pch-timestamp")  # ccache wants it.
  target_precompile_headers(precompiled PRIVATE
    <algorithm> <chrono> <deque> <filesystem> <fstream> <functional> <iostream> <map> <optional>
    <set> <span> <thread> <variant> <boost/container/flat_set.hpp> <boost/container/small_vector.hpp>
    <boost/system/result.hpp> <nlohmann/json.hpp> <gmock/gmock.h> <gtest/gtest.h> <rapidcheck/gtest.h>)
  get_property(targets DIRECTORY PROPERTY BUILDSYSTEM_TARGETS)
  get_property(test_targets DIRECTORY tests PROPERTY BUILDSYSTEM_TARGETS)
  list(REMOVE_ITEM targets precompiled)
  foreach(target ${targets} ${test_targets})
    get_target_property(type ${target} TYPE)
    if(type MATCHES "EXECUTABLE|STATIC_LIBRARY")
      target_precompile_headers(${target} REUSE_FROM precompiled)
    endif()
  endforeach()
endif()

# What `./run lint` builds. Neither is part of `all`.
set(folders crdt gossip slack node simulation tests)

# headers_alone: every header, twice over and before anything else, in a file of its own.
list(TRANSFORM folders APPEND /*.h OUTPUT_VARIABLE patterns)
file(GLOB_RECURSE headers RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} CONFIGURE_DEPENDS ${patterns})
foreach(header ${headers})
  set(file ${CMAKE_CURRENT_BINARY_DIR}/headers_alone/${header}.cc)
  file(CONFIGURE OUTPUT ${file} CONTENT "#include \"${header}\"\n#include \"${header}\"\n")
  list(APPEND header_files ${file})
endforeach()
add_library(headers_alone OBJECT EXCLUDE_FROM_ALL ${header_files})
set_target_properties(headers_alone PROPERTIES UNITY_BUILD OFF)
target_compile_options(headers_alone PRIVATE -O0 -g0)
target_link_libraries(headers_alone PRIVATE node GTest::gmock rapidcheck rapidcheck_gtest)

# tidy: clang-tidy over the product, each folder as one file, for nearly all the time goes into the
# headers of libraries; a folder again only when it or .clang-tidy changed. The tests are left out:
# they hold fewer surprises.
set(tidy_stamps "")
file(GLOB_RECURSE sources RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} CONFIGURE_DEPENDS
     crdt/*.cc gossip/*.cc slack/*.cc node/*.cc simulation/*.cc)
list(TRANSFORM sources REPLACE "/[^/]+$" "" OUTPUT_VARIABLE tidy_folders)
list(REMOVE_DUPLICATES tidy_folders)
foreach(folder ${tidy_folders})
  file(GLOB sources RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} ${folder}/*.cc)
  list(REMOVE_ITEM sources node/net/asio_impl.cc)
  set(folder_headers ${headers})
  list(FILTER folder_headers INCLUDE REGEX "^${folder}/")
  list(TRANSFORM sources REPLACE "(.+)" "#include \"\\1\"  // NOLINT(bugprone-suspicious-include)\n"
       OUTPUT_VARIABLE includes)
  string(JOIN "" includes ${includes})
  set(file ${CMAKE_CURRENT_BINARY_DIR}/tidy/${folder}.cc)
  file(CONFIGURE OUTPUT ${file} CONTENT "${includes}")
  list(APPEND tidy_files ${file})
  list(TRANSFORM sources PREPEND ${CMAKE_CURRENT_SOURCE_DIR}/)
  list(TRANSFORM folder_headers PREPEND ${CMAKE_CURRENT_SOURCE_DIR}/)
  add_custom_command(
    OUTPUT ${file}.ok
    COMMAND clang-tidy --quiet -p ${CMAKE_CURRENT_BINARY_DIR}
            --extra-arg=-Wno-unknown-warning-option ${file}  # It may be another compiler's.
    COMMAND ${CMAKE_COMMAND} -E touch ${file}.ok
    DEPENDS ${file} ${sources} ${folder_headers} ${CMAKE_CURRENT_SOURCE_DIR}/.clang-tidy
    COMMENT "clang-tidy ${folder}"
    VERBATIM)
  list(APPEND tidy_stamps ${file}.ok)
endforeach()
# Never built: it tells clang-tidy how the files would be compiled.
add_library(tidy_files OBJECT EXCLUDE_FROM_ALL ${tidy_files})
set_target_properties(tidy_files PROPERTIES UNITY_BUILD OFF)
target_link_libraries(tidy_files PRIVATE node simulation maelstrom)
add_custom_target(tidy DEPENDS ${tidy_stamps})
add_dependencies(tidy gossip)  # Schemas must be there before clang-tidy reads their headers.
