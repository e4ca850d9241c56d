# The language and its library: C++23, with that of GCC 16. The demo and the tests are compiled by
# clang, which is faster and has libFuzzer, against the same library.
set(CMAKE_CXX_STANDARD 23)
set(CMAKE_CXX_STANDARD_REQUIRED ON)
set(CMAKE_CXX_EXTENSIONS OFF)
set(CMAKE_CXX_SCAN_FOR_MODULES OFF)

set(gcc g++)
if(CMAKE_CXX_COMPILER_ID STREQUAL GNU)
  set(gcc ${CMAKE_CXX_COMPILER})
endif()
execute_process(COMMAND ${gcc} -print-libgcc-file-name OUTPUT_VARIABLE libgcc
                OUTPUT_STRIP_TRAILING_WHITESPACE COMMAND_ERROR_IS_FATAL ANY)
file(REAL_PATH ${libgcc} libgcc)
cmake_path(GET libgcc PARENT_PATH gcc_folder)

# By itself, clang would take the library of Debian's own GCC.
set(clang_options --gcc-install-dir=${gcc_folder})
if(CMAKE_CXX_COMPILER_ID STREQUAL Clang AND NOT CMAKE_CROSSCOMPILING)
  string(APPEND CMAKE_CXX_FLAGS " ${clang_options}")
endif()

include(CheckSourceCompiles)
check_source_compiles(CXX "#include <version>
static_assert(_GLIBCXX_RELEASE >= 16);
int main() {}" MUSTER_HAS_GCC_16)
if(NOT MUSTER_HAS_GCC_16)
  message(FATAL_ERROR "Muster needs GCC 16 or later, and ${gcc} is older. See README.md.")
endif()

# The programs then run on a system whose own libstdc++ is older.
add_link_options(-static-libstdc++)
