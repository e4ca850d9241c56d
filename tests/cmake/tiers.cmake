# Lets the demo and the tests share one build folder.
#
# The libraries are not optimized there, so the demo is ready soon. The tests run long enough to
# repay an optimized copy of the busiest libraries, and build only that copy.
option(MUSTER_TIERS "build unoptimized programs into demo/, in addition to optimized ones" OFF)

# Adds <library>_optimized for each library.
function(muster_optimized_copies)
  if(NOT MUSTER_TIERS)
    return()
  endif()
  foreach(library ${ARGN})
    get_target_property(sources ${library} SOURCES)
    set(generated ${sources})
    list(FILTER sources INCLUDE REGEX "\\.cc$")
    list(REMOVE_ITEM generated ${sources})
    set(copy ${library}_optimized)
    muster_library(${copy} "${sources}")
    target_sources(${copy} PRIVATE ${generated})
    foreach(name LINK_LIBRARIES INCLUDE_DIRECTORIES SYSTEM_INCLUDE_DIRECTORIES)
      get_property(value TARGET ${library} PROPERTY INTERFACE_${name})
      set_property(TARGET ${copy} PROPERTY INTERFACE_${name} ${value})
    endforeach()
    target_include_directories(${copy} SYSTEM PRIVATE
                               $<TARGET_PROPERTY:${library},INTERFACE_INCLUDE_DIRECTORIES>)
    target_compile_definitions(${copy} PRIVATE $<TARGET_PROPERTY:${library},COMPILE_DEFINITIONS>)
    add_dependencies(${copy} schemas)
  endforeach()
endfunction()

# Makes each dependency of `target` on a library with a copy depend on the program that is being
# linked. Call it for every target, after all have been defined.
function(muster_link_by_program target)
  foreach(property LINK_LIBRARIES INTERFACE_LINK_LIBRARIES)
    get_property(items TARGET ${target} PROPERTY ${property})
    foreach(library ${peer_libraries} fake_slack simulation_core simulation test_support)
      set(suffix "$<$<IN_LIST:${library},$<TARGET_PROPERTY:MUSTER_OPTIMIZED>>:_optimized>")
      list(TRANSFORM items REPLACE "^(([$]<LINK_ONLY:)*${library})(>*)$" "\\1${suffix}\\3")
    endforeach()
    set_property(TARGET ${target} PROPERTY ${property} ${items})
  endforeach()
endfunction()

# Links `program` with the optimized code of the given libraries, where there is any. The linker
# keeps the first copy of each inline function, so they also come before the program's own objects.
function(muster_prefer_optimized program)
  set_property(TARGET ${program} APPEND PROPERTY MUSTER_OPTIMIZED ${ARGN})
  foreach(library ${ARGN})
    if(TARGET ${library}_optimized)
      set(library ${library}_optimized)
    elseif(MUSTER_OPTIMIZE_ONLY AND NOT library IN_LIST MUSTER_OPTIMIZE_ONLY)
      continue()
    endif()
    target_link_options(${program} PRIVATE $<TARGET_FILE:${library}>)
    add_dependencies(${program} ${library})
  endforeach()
endfunction()

# Adds demo/<program>, which needs no optimized library.
function(muster_quick_copy program)
  get_target_property(sources ${program} SOURCES)
  get_target_property(libraries ${program} LINK_LIBRARIES)
  add_executable(quick-${program} ${sources})
  target_link_libraries(quick-${program} PRIVATE ${libraries})
  set_target_properties(quick-${program} PROPERTIES OUTPUT_NAME ${program}
                                                      RUNTIME_OUTPUT_DIRECTORY demo)
endfunction()

# A simulation spends most of its time in these, so demo/muster-sim gets their optimized copies too.
set(core_libraries crdt gossip replica)
set(peer_libraries ${core_libraries} slack lmdb_store)
muster_optimized_copies(${peer_libraries} fake_slack simulation_core simulation)

if(MUSTER_TIERS)
  foreach(program muster muster-demo muster-sim muster-bench muster-maelstrom)
    muster_quick_copy(${program})
  endforeach()
  add_dependencies(quick-muster-demo quick-muster)
  add_dependencies(quick-muster-sim commit)

  muster_prefer_optimized(quick-muster-sim ${core_libraries})
  muster_prefer_optimized(muster ${peer_libraries})
  muster_prefer_optimized(muster-demo ${peer_libraries} fake_slack)
  muster_prefer_optimized(muster-bench ${peer_libraries} fake_slack)
  muster_prefer_optimized(muster-sim ${peer_libraries} fake_slack simulation_core simulation)
  muster_prefer_optimized(muster-maelstrom ${peer_libraries})
endif()
