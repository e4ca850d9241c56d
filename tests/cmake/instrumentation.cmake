# Options that instrument every target for testing: sanitizers, injected bugs and fuzzing.

# "address" enables ASan and UBSan. "thread" enables TSan.
set(MUSTER_SANITIZE "" CACHE STRING "empty, address or thread")
if(MUSTER_SANITIZE STREQUAL "address")
  add_compile_options(-fsanitize=address,undefined -fno-sanitize-recover=all -fno-omit-frame-pointer)
  add_link_options(-fsanitize=address,undefined)
  # UBSan's pointer checks inside library headers cost a quarter of the compile time. ASan still
  # checks every access there, and UBSan still checks the arithmetic.
  file(CONFIGURE OUTPUT ubsan_ignore.txt
       CONTENT "[null|alignment|vptr|pointer-overflow|object-size|function]\nsrc:/usr/*\n")
  if(CMAKE_CXX_COMPILER_ID STREQUAL Clang)
    add_compile_options(-fsanitize-ignorelist=ubsan_ignore.txt)
  else()  # g++ reports false uses of uninitialized values in instrumented code.
    add_compile_options(-Wno-maybe-uninitialized)
  endif()
elseif(MUSTER_SANITIZE STREQUAL "thread")
  add_compile_options(-fsanitize=thread -fno-omit-frame-pointer -Wno-tsan)  # Asio uses fences.
  add_link_options(-fsanitize=thread)
elseif(MUSTER_SANITIZE)
  message(FATAL_ERROR "MUSTER_SANITIZE is '${MUSTER_SANITIZE}'; it can be empty, address or thread")
endif()

# Deliberate bugs that muster-sim must find (crdt/base/injected_bugs.h). Only muster-sim and tests can
# enable one, and the release build has none.
option(MUSTER_PLANTED "let muster-sim enable injected bugs" OFF)
option(MUSTER_PLANT_IN_TESTS "let MUSTER_PLANT enable an injected bug in the test programs" OFF)
if(MUSTER_PLANTED)
  add_compile_definitions(MUSTER_PLANTED)
endif()

# Builds libFuzzer programs instead of the tests. Requires clang.
option(MUSTER_FUZZ "build tests/fuzz for ./run fuzz" OFF)
if(MUSTER_FUZZ)
  # libstdc++ assertions catch reads of empty optionals and out-of-range indexes.
  add_compile_definitions(MUSTER_FUZZ _GLIBCXX_ASSERTIONS)
  add_compile_options(-fsanitize=fuzzer-no-link,address,undefined -fno-sanitize-recover=all
                      -fno-sanitize=vptr)
  add_link_options(-fsanitize=address,undefined)
endif()
