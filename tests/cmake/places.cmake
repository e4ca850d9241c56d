# Generates the definitions for tests/support/places.h. Passing these paths as compiler definitions
# would prevent ccache from sharing test objects between checkouts.

set(places ${CMAKE_CURRENT_BINARY_DIR}/test_places.cc)
set(place_source_dir ${CMAKE_SOURCE_DIR})
set(place_muster_binary $<TARGET_FILE:muster>)
set(place_maelstrom_binary $<TARGET_FILE:muster-maelstrom>)
set(place_power_loss_shim "")
if(NOT MUSTER_SANITIZE)  # A sanitizer's runtime must be the first library loaded.
  set(place_power_loss_shim $<TARGET_FILE:power_loss>)
endif()
set(definitions "#include \"tests/support/places.h\"\n")
foreach(place source_dir muster_binary maelstrom_binary power_loss_shim)
  string(APPEND definitions "const std::string& tests::${place}() {\n"
                            "  static const std::string kPlace = \"${place_${place}}\";\n"
                            "  return kPlace;\n}\n")
endforeach()
file(GENERATE OUTPUT ${places} CONTENT "${definitions}")
add_library(test_places STATIC ${places})
