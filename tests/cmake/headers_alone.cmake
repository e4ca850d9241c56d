# headers_alone checks that every header includes what it uses. Compiling each one alone would parse
# the same libraries a thousand times. Instead, clang compiles all of them as one module, in which
# each header sees only the declarations that its own includes provide.
#
# Library headers must share a submodule, because they share internal files. A missing library
# include therefore goes unnoticed if the header has another one. nlohmann/json.hpp is kept apart,
# since many headers include only json_fwd.hpp. `./run lint` reruns CMake to keep the map current.
muster_lint_files(headers h)
list(TRANSFORM headers PREPEND ${CMAKE_SOURCE_DIR}/)
foreach(header ${headers})
  file(STRINGS ${header} lines REGEX "^#include <.+>$")
  list(APPEND library_headers ${lines})
  file(RELATIVE_PATH name ${CMAKE_SOURCE_DIR} ${header})
  string(MAKE_C_IDENTIFIER ${name} name)
  string(APPEND submodules "  module ${name} { header \"${header}\" export * }\n")
endforeach()

list(TRANSFORM library_headers REPLACE "#include <(.+)>" "\\1")
list(REMOVE_DUPLICATES library_headers)
list(SORT library_headers)
foreach(header ${library_headers})
  unset(path)
  find_file(path ${header} PATHS ${CMAKE_CXX_IMPLICIT_INCLUDE_DIRECTORIES} NO_DEFAULT_PATH NO_CACHE)
  if(header STREQUAL "nlohmann/json.hpp")
    set(json "header \"${path}\"")
  elseif(path)
    string(APPEND libraries "    header \"${path}\"\n")
  endif()
endforeach()

set(map ${CMAKE_BINARY_DIR}/headers_alone.modulemap)
file(CONFIGURE OUTPUT ${map} CONTENT "module muster {
  module libraries [system] {\n${libraries}    export *\n  }
  module json [system] { ${json} export * }\n${submodules}}\n")
add_custom_command(
  OUTPUT ${map}.ok
  COMMAND clang++-22 ${clang_options} -std=c++${CMAKE_CXX_STANDARD} -I${CMAKE_SOURCE_DIR}
          -isystem ${CMAKE_BINARY_DIR}/schema
          -fmodules -fno-implicit-modules -fno-implicit-module-maps -fmodule-name=muster
          -Xclang -fmodules-local-submodule-visibility -Xclang -emit-module
          -w -Wno-module-import-in-extern-c -x c++ -c ${map} -o ${map}.ok
  DEPENDS ${map} ${headers}
  COMMENT "Checking the includes of every header"
  VERBATIM)
add_custom_target(headers_alone DEPENDS ${map}.ok)
add_dependencies(headers_alone schemas)
