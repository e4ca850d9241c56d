# Muster's libraries and programs. Use `./run` to configure, build and test them.
cmake_minimum_required(VERSION 4.4)
# C as well: Cap'n Proto's package file looks for libatomic with the C compiler.
project(muster VERSION 0.7.0 LANGUAGES C CXX)

# The defaults are those of a release. Only the presets need the tests' libraries.
option(MUSTER_TESTS "configure the tests, the benchmarks and the lint targets" OFF)
if(NOT CMAKE_BUILD_TYPE AND NOT CMAKE_CONFIGURATION_TYPES)
  set(CMAKE_BUILD_TYPE RelWithDebInfo CACHE STRING "the kind of build" FORCE)
  set(CMAKE_CXX_FLAGS_RELWITHDEBINFO "-O2 -g1 -DNDEBUG" CACHE STRING "its options" FORCE)
endif()
option(CMAKE_UNITY_BUILD "compile sources together; see tests/cmake/units.cmake" ON)

include(tests/cmake/compiler.cmake)
set(CMAKE_EXPORT_COMPILE_COMMANDS ON)
set(CMAKE_OPTIMIZE_DEPENDENCIES ON)  # A static library does not wait for those that it uses.

find_program(MUSTER_CCACHE ccache)
if(MUSTER_CCACHE)
  # DEPEND avoids a second preprocessor run on a miss, INODECACHE hashes large files only once, and
  # the other two are for tests/cmake/precompiled.cmake.
  set(CMAKE_CXX_COMPILER_LAUNCHER env CCACHE_DEPEND=1 CCACHE_INODECACHE=1 CCACHE_PCH_EXTSUM=1
                                  CCACHE_SLOPPINESS=pch_defines,time_macros ${MUSTER_CCACHE})
  set(CMAKE_C_COMPILER_LAUNCHER ${CMAKE_CXX_COMPILER_LAUNCHER})
endif()
find_program(MUSTER_MOLD mold)
if(MUSTER_MOLD)
  add_link_options(-fuse-ld=mold)
endif()
add_link_options(-Wl,--as-needed)  # The package depends on every library that a program names.
# The presets decide whether warnings are errors, with CMAKE_COMPILE_WARNING_AS_ERROR.
add_compile_options(-Wall -Wextra -Wpedantic -Wno-missing-field-initializers)
add_compile_options(-Wno-cpp)  # Debian's Abseil includes <ciso646>, which has a #warning.
# g++ treats the sources included by a unity file as headers.
if(CMAKE_UNITY_BUILD AND CMAKE_CXX_COMPILER_ID STREQUAL GNU)
  add_compile_options(-Wno-subobject-linkage)
endif()
# The tests run on amd64, where char is signed and floating-point operations are not fused.
if(CMAKE_SYSTEM_PROCESSOR STREQUAL aarch64)
  add_compile_options(-fsigned-char -ffp-contract=off -Wno-psabi)
endif()

include(tests/cmake/instrumentation.cmake)
include(tests/cmake/units.cmake)

find_package(PkgConfig REQUIRED)
find_package(Threads REQUIRED)
find_package(Boost 1.81 REQUIRED CONFIG)
find_package(CapnProto REQUIRED)
find_package(nlohmann_json REQUIRED)
find_package(spdlog REQUIRED)
find_package(CLI11 REQUIRED)
find_package(OpenSSL REQUIRED)
find_package(CURL REQUIRED)
find_package(absl REQUIRED)
pkg_check_modules(LMDB REQUIRED IMPORTED_TARGET lmdb)
pkg_check_modules(JEMALLOC REQUIRED IMPORTED_TARGET jemalloc)
pkg_check_modules(SODIUM REQUIRED IMPORTED_TARGET libsodium)
pkg_check_modules(UTF8PROC REQUIRED IMPORTED_TARGET libutf8proc)
pkg_check_modules(RE2 REQUIRED IMPORTED_TARGET re2)
pkg_check_modules(GMIME REQUIRED IMPORTED_TARGET gmime-3.0)
pkg_check_modules(YAML REQUIRED IMPORTED_TARGET yaml-0.1)
pkg_check_modules(CMARK REQUIRED IMPORTED_TARGET libcmark-gfm)
pkg_check_modules(EDIT REQUIRED IMPORTED_TARGET libedit)
pkg_check_modules(SECCOMP REQUIRED IMPORTED_TARGET libseccomp)
pkg_check_modules(CODECS REQUIRED IMPORTED_TARGET
                  spng libturbojpeg libgif libwebp libwebpdemux libexif lcms2 stb)
# With their -pthread, the targets that link them could not share the precompiled header.
set_target_properties(PkgConfig::RE2 PkgConfig::GMIME PkgConfig::CODECS
                      PROPERTIES INTERFACE_COMPILE_OPTIONS "")
find_path(HEIF_INCLUDE_DIR libheif/heif.h REQUIRED)  # The picture worker loads it at run time.

include_directories(${CMAKE_CURRENT_SOURCE_DIR})

# Sets `variable` to the C++ sources in the given folders and their subfolders.
function(muster_sources variable)
  list(TRANSFORM ARGN APPEND /*.cc)
  file(GLOB_RECURSE sources CONFIGURE_DEPENDS ${ARGN})
  set(${variable} ${sources} PARENT_SCOPE)
endfunction()

# A static library of `sources`. Further arguments are its public dependencies.
function(muster_library name sources)
  add_library(${name} STATIC ${sources})
  target_link_libraries(${name} PUBLIC ${ARGN})
  muster_unity(${name})
endfunction()

add_custom_target(schemas)  # Generates the code of all schemas.

# Cap'n Proto 0.9 relies on a reversed comparison that current compilers no longer consider. This
# header is found before its own, and adds the operators.
if(CapnProto_VERSION VERSION_LESS 1.0)
  file(CONFIGURE OUTPUT schema/kj/string.h CONTENT [[
#pragma once
#include_next <kj/string.h>
namespace kj {
inline bool operator==(const char* a, const StringPtr& b) { return b.operator==(a); }
inline bool operator!=(const char* a, const StringPtr& b) { return b.operator!=(a); }
}
]])
endif()

# Compiles every Cap'n Proto schema of `folder` into `target`; "<folder>/<schema>.h" is the header.
function(muster_schemas target folder)
  file(GLOB schemas CONFIGURE_DEPENDS ${CMAKE_SOURCE_DIR}/${folder}/*.capnp)
  set(CAPNPC_SRC_PREFIX ${CMAKE_SOURCE_DIR})
  set(CAPNPC_OUTPUT_DIR ${CMAKE_CURRENT_BINARY_DIR}/schema)
  set(CAPNPC_IMPORT_DIRS ${CMAKE_SOURCE_DIR})
  file(MAKE_DIRECTORY ${CAPNPC_OUTPUT_DIR}/${folder})
  capnp_generate_cpp(generated headers ${schemas})
  string(MAKE_C_IDENTIFIER schemas_${folder} generator)
  add_custom_target(${generator} DEPENDS ${generated} ${headers})
  add_dependencies(schemas ${generator})
  add_dependencies(${target} ${generator})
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

include(node/web/embed.cmake)
muster_embed(monitor_files slack/features/alerts/monitors)
muster_embed(tracker_files slack/features/tickets/trackers)

# The only file that sees GMime, and with it the macros of GLib.
set(mime_source ${CMAKE_CURRENT_SOURCE_DIR}/slack/features/alerts/mail/mime.cc)
muster_library(mime_reader ${mime_source})
target_link_libraries(mime_reader PRIVATE PkgConfig::GMIME)

muster_sources(slack_sources slack)
muster_sources(fake_slack_sources slack/fake)
list(REMOVE_ITEM slack_sources ${fake_slack_sources} ${mime_source})
muster_library(slack "${slack_sources}" crdt OpenSSL::Crypto nlohmann_json::nlohmann_json
               PkgConfig::CMARK PkgConfig::RE2 PkgConfig::UTF8PROC PkgConfig::YAML mime_reader
               monitor_files tracker_files)
muster_library(fake_slack "${fake_slack_sources}" slack)

include(node/console/files.cmake)

# The replica and the engine that drives it, without sockets or files.
muster_sources(replica_sources node/core node/state node/findings node/audit node/feed node/admin
               node/mcp node/web node/replica node/engine)
muster_library(replica "${replica_sources}" gossip slack console_files absl::btree
               absl::flat_hash_set)

# The store on disk and the operating system wrappers. The simulator links them too.
muster_sources(lmdb_sources node/os node/process node/disk)
muster_library(lmdb_store "${lmdb_sources}" replica PkgConfig::LMDB PkgConfig::SECCOMP
               spdlog::spdlog Threads::Threads absl::time)

# Picture conversion, without I/O. Unlike node, it stays optimized under a sanitizer.
muster_sources(codec_sources node/picture)
list(FILTER codec_sources INCLUDE REGEX
     "/(canvas|convert|decode[a-z_]*|encode|heif/[a-z_]*|transform)\\.cc$")
muster_library(picture_codec "${codec_sources}" crdt)
target_link_libraries(picture_codec PRIVATE PkgConfig::CODECS)
target_include_directories(picture_codec SYSTEM PRIVATE ${HEIF_INCLUDE_DIR})

set(completion ${CMAKE_SOURCE_DIR}/node/cli/program)
muster_embed(completion_scripts node/cli/program bash=${completion}/bash.sh
             zsh=${completion}/muster.zsh fish=${completion}/muster.fish)

set(proxy ${CMAKE_SOURCE_DIR}/node/cli/proxy)
muster_embed(proxy_templates node/cli/proxy caddy=${proxy}/Caddyfile.in
             haproxy=${proxy}/haproxy.cfg.in)

muster_embed(vendor_fields node/migrate/fields)

# Renders messages and progress for a terminal, in the command line, the demo and the simulator.
file(GLOB text_sources node/cli/common/blocks_text.cc node/cli/common/mrkdwn_text.cc
                       node/cli/common/progress.cc)
muster_library(terminal_text "${text_sources}" lmdb_store)

muster_sources(node_sources node)
muster_sources(bench_sources node/bench)
muster_sources(demo_sources node/demo)
list(REMOVE_ITEM node_sources ${replica_sources} ${lmdb_sources} ${codec_sources} ${bench_sources}
                              ${demo_sources} ${text_sources}
                              ${CMAKE_CURRENT_SOURCE_DIR}/node/main.cc)
muster_library(node "${node_sources}" lmdb_store CLI11::CLI11 CURL::libcurl OpenSSL::SSL
               picture_codec completion_scripts proxy_templates vendor_fields terminal_text)
set_source_files_properties(node/net/asio_impl.cc node/socket/web_socket.cc
                            PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
# Asio and Beast are compiled once, in one file of node; every user must see the same definitions.
target_compile_definitions(node PUBLIC BOOST_ASIO_SEPARATE_COMPILATION
                                       BOOST_BEAST_SEPARATE_COMPILATION BOOST_ASIO_NO_DEPRECATED)
if(MUSTER_SANITIZE)
  target_compile_definitions(node PUBLIC MUSTER_SANITIZE)
endif()

# Links jemalloc, unless a sanitizer provides the allocator.
function(use_jemalloc target)
  if(NOT MUSTER_SANITIZE)
    target_link_libraries(${target} PRIVATE -Wl,--no-as-needed PkgConfig::JEMALLOC -Wl,--as-needed)
  endif()
endfunction()

add_executable(muster node/main.cc)
target_link_libraries(muster PRIVATE node)
use_jemalloc(muster)

# The language of scenarios and its interpreter, which the demo and the simulator share.
muster_sources(interpreter_sources node/demo/language node/demo/interpreter)
muster_library(interpreter "${interpreter_sources}" terminal_text fake_slack)

# `muster demo` and `muster bench` run these programs. The server links neither library.
muster_embed(demo_files node/demo/browser)
list(REMOVE_ITEM demo_sources ${interpreter_sources} ${CMAKE_CURRENT_SOURCE_DIR}/node/demo/main.cc)
muster_library(demo "${demo_sources}" node interpreter demo_files PkgConfig::EDIT)
add_executable(muster-demo node/demo/main.cc)
target_link_libraries(muster-demo PRIVATE demo)
add_dependencies(muster-demo muster)

list(REMOVE_ITEM bench_sources ${CMAKE_CURRENT_SOURCE_DIR}/node/bench/main.cc)
muster_library(benchmarks "${bench_sources}" demo)
add_executable(muster-bench node/bench/main.cc)
target_link_libraries(muster-bench PRIVATE benchmarks)
use_jemalloc(muster-bench)
add_dependencies(muster-bench muster)

# A separate library for the tests: linking the simulator would replace parts of libsodium.
muster_library(link_tap simulation/cluster/link_tap.cc gossip)

muster_sources(simulation_sources simulation)
muster_sources(maelstrom_sources simulation/maelstrom)
list(REMOVE_ITEM simulation_sources ${maelstrom_sources}
                                    ${CMAKE_CURRENT_SOURCE_DIR}/simulation/cluster/link_tap.cc
                                    ${CMAKE_CURRENT_SOURCE_DIR}/simulation/cli/main.cc)
# Runs a plan's commands and faults, without the features' workloads. The quick tests need only this.
set(simulation_core_sources ${simulation_sources})
set(folders "core|plan|disk|cluster|nemesis|check|replication|audit|operators")
set(files "paging/arrivals|run/(run|run_settings|traffic|faulty_peers|violation|diagram_recorder)")
list(FILTER simulation_core_sources INCLUDE REGEX "/simulation/((${folders})/[^/]+|${files})\\.cc$")
list(REMOVE_ITEM simulation_sources ${simulation_core_sources})
muster_library(simulation_core "${simulation_core_sources}" replica lmdb_store link_tap fake_slack)
muster_library(simulation "${simulation_sources}" simulation_core interpreter CLI11::CLI11)
include(simulation/report/page/files.cmake)

add_executable(muster-sim simulation/cli/main.cc)
target_link_libraries(muster-sim PRIVATE simulation)
use_jemalloc(muster-sim)
include(simulation/cli/commit.cmake)

list(REMOVE_ITEM maelstrom_sources ${CMAKE_CURRENT_SOURCE_DIR}/simulation/maelstrom/main.cc)
muster_library(maelstrom "${maelstrom_sources}" replica nlohmann_json::nlohmann_json)
add_executable(muster-maelstrom simulation/maelstrom/main.cc)
target_link_libraries(muster-maelstrom PRIVATE maelstrom simulation)

if(NOT MUSTER_SANITIZE AND NOT MUSTER_PLANT_IN_TESTS AND NOT MUSTER_FUZZ)
  include(node/deploy/package.cmake)  # Before tests/, which tests the package if it exists.
endif()

if(MUSTER_TESTS OR MUSTER_FUZZ)
  find_package(GTest REQUIRED)
  find_package(rapidcheck REQUIRED)
  # It uses std::aligned_storage, which clang reports even in a library's header.
  target_compile_options(rapidcheck INTERFACE -Wno-deprecated-declarations)
  include(tests/cmake/tiers.cmake)
  enable_testing()
  add_subdirectory(tests)
  include(tests/cmake/optimization.cmake)
  include(tests/cmake/lint.cmake)
endif()
