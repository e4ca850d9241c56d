# Compiles the current commit into muster-sim, because a seed reproduces a run only on that commit.
# Every build queries git, but commit.cc is rewritten only when the result changes.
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
