// FUZZ_TARGET(name) { ... } defines a function of `crdt::BytesView bytes` that states its
// properties with CHECK.
//
// In the fuzz build, the function is the entry point of its own libFuzzer program (./run fuzz
// NAME). In other builds it is registered in targets(), and tests/fuzz/replay_test.cc replays its
// corpus as a regression test.
//
// A target must be deterministic: it uses no clock, no random device and no state from earlier
// calls.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <string>

#include "crdt/base/bytes.h"
#include "crdt/base/check.h"

namespace fuzz {

using Target = void (*)(crdt::BytesView bytes);

// The registered targets, by name.
inline std::map<std::string, Target>& targets() {
  static std::map<std::string, Target> all;
  return all;
}

struct Registered {
  Registered(const char* name, Target target) { targets().emplace(name, target); }
};

// Removes and returns the first byte. Returns 0 if `bytes` is empty.
inline std::uint8_t take_byte(crdt::BytesView& bytes) {
  if (bytes.empty()) return 0;
  const auto byte = static_cast<std::uint8_t>(bytes.front());
  bytes.remove_prefix(1);
  return byte;
}

// Removes a two-byte length and up to that many bytes, and returns those bytes.
inline crdt::BytesView take_piece(crdt::BytesView& bytes) {
  const std::size_t high = take_byte(bytes);
  const crdt::BytesView piece = bytes.substr(0, high * 256 + take_byte(bytes));
  bytes.remove_prefix(piece.size());
  return piece;
}

}  // namespace fuzz

#ifdef MUSTER_FUZZ
#define FUZZ_TARGET(name)                                                          \
  static void fuzz_##name(crdt::BytesView bytes);                                  \
  extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t n) { \
    fuzz_##name({reinterpret_cast<const char*>(data), n});                         \
    return 0;                                                                      \
  }                                                                                \
  static void fuzz_##name(crdt::BytesView bytes)
#else
#define FUZZ_TARGET(name)                                               \
  static void fuzz_##name(crdt::BytesView bytes);                       \
  static const fuzz::Registered registered_##name(#name, &fuzz_##name); \
  static void fuzz_##name(crdt::BytesView bytes)
#endif
