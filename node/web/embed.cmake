# Compiles web files into a library, so that the program needs no files at run time.
#
#   muster_embed(NAME FOLDER [PATH=FILE...])
#
# defines the library NAME with the function `std::span<const EmbeddedFile> NAME()`, in the
# namespace `slack` for a folder below slack/, and otherwise in `node`. It returns the web files
# below FOLDER, and each further FILE under its PATH.

if(NOT CMAKE_SCRIPT_MODE_FILE)
  function(muster_embed name folder)
    set(namespace node)
    if(folder MATCHES "^slack/")
      set(namespace slack)
    endif()
    set(folder ${CMAKE_SOURCE_DIR}/${folder})
    set(patterns *.html *.css *.js *.svg *.yaml)
    list(TRANSFORM patterns PREPEND ${folder}/)
    file(GLOB_RECURSE entries RELATIVE ${folder} CONFIGURE_DEPENDS ${patterns})
    list(TRANSFORM entries REPLACE "^(.+)$" "\\1=${folder}/\\1")
    list(APPEND entries ${ARGN})
    list(TRANSFORM entries REPLACE "^[^=]+=(.+)$" "\\1" OUTPUT_VARIABLE inputs)
    set(output ${CMAKE_BINARY_DIR}/embedded/${name}.cc)
    add_custom_command(
      OUTPUT ${output}
      COMMAND ${CMAKE_COMMAND} -DNAME=${name} "-DENTRIES=${entries}" -DOUTPUT=${output}
              -DNAMESPACE=${namespace} -P ${CMAKE_CURRENT_FUNCTION_LIST_FILE}
      DEPENDS ${inputs} ${CMAKE_CURRENT_FUNCTION_LIST_FILE}
      VERBATIM)
    add_library(${name} STATIC ${output})
    target_compile_options(${name} PRIVATE -Wno-overlength-strings)
  endfunction()
  return()
endif()

set(rows "")
foreach(entry ${ENTRIES})
  string(REGEX MATCH "^([^=]+)=(.+)$" matched ${entry})
  set(path ${CMAKE_MATCH_1})
  file(SIZE ${CMAKE_MATCH_2} size)
  file(READ ${CMAKE_MATCH_2} hex HEX)
  string(REGEX REPLACE "(..)" "\\\\x\\1" escaped "${hex}")
  string(APPEND rows "    {\"${path}\", {\"${escaped}\", ${size}}},\n")
endforeach()
file(WRITE ${OUTPUT} "#include \"node/web/embedded.h\"
namespace ${NAMESPACE} {
std::span<const EmbeddedFile> ${NAME}() {
  static constexpr EmbeddedFile kFiles[] = {
${rows}  };
  return kFiles;
}
}
")
