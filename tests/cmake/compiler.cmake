# The language and its library: C++23, with that of GCC 16. The demo and the tests are compiled by
# clang, which is faster and has libFuzzer, against the same library.
set(CMAKE_CXX_STANDARD 23)
set(CMAKE_CXX_STANDARD_REQUIRED ON)
set(CMAKE_CXX_EXTENSIONS OFF)
set(CMAKE_CXX_SCAN_FOR_MODULES OFF)

# A command that knows where GCC's files are.
if(CMAKE_CXX_COMPILER_ID STREQUAL GNU OR CMAKE_CROSSCOMPILING)
  separate_arguments(gcc UNIX_COMMAND "${CMAKE_CXX_COMPILER_ARG1}")
  list(PREPEND gcc ${CMAKE_CXX_COMPILER})
else()
  set(gcc g++)
endif()

function(muster_gcc_file variable name)
  execute_process(COMMAND ${gcc} -print-file-name=${name} OUTPUT_VARIABLE path
                  OUTPUT_STRIP_TRAILING_WHITESPACE COMMAND_ERROR_IS_FATAL ANY)
  file(REAL_PATH ${path} ${variable})
  return(PROPAGATE ${variable})
endfunction()

# By itself, clang would take the library of Debian's own GCC.
muster_gcc_file(libgcc libgcc.a)
cmake_path(GET libgcc PARENT_PATH gcc_folder)
set(clang_options --gcc-install-dir=${gcc_folder})
if(CMAKE_CXX_COMPILER_ID STREQUAL Clang)
  string(APPEND CMAKE_CXX_FLAGS " ${clang_options}")
endif()

include(CheckSourceCompiles)
check_source_compiles(CXX "#include <version>
static_assert(_GLIBCXX_RELEASE >= 16);
int main() {}" MUSTER_HAS_GCC_16)
if(NOT MUSTER_HAS_GCC_16)
  message(FATAL_ERROR "Muster needs GCC 16 or later, and the one in ${gcc_folder} is older.")
endif()

# The system's libstdc++ can be older, so the programs bring this one. They cannot link it
# statically: Debian's C++ libraries would load a second copy, and the two crash together.
muster_gcc_file(gcc_libstdcxx libstdc++.so)
set(CMAKE_BUILD_RPATH ${CMAKE_BINARY_DIR}/lib)
set(CMAKE_INSTALL_RPATH $ORIGIN/../lib/muster)
set(libstdcxx ${CMAKE_BUILD_RPATH}/libstdc++.so.6)
if(${gcc_libstdcxx} IS_NEWER_THAN ${libstdcxx})
  file(MAKE_DIRECTORY ${CMAKE_BUILD_RPATH})
  execute_process(COMMAND ${CMAKE_STRIP} --strip-unneeded -o ${libstdcxx} ${gcc_libstdcxx}
                  COMMAND_ERROR_IS_FATAL ANY)
endif()
