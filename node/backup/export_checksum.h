// A running checksum over the lines of an export, which locates a changed, missing or moved line.
//
// Each line is a JSON object whose last member is "sum": 16 hexadecimal digits of the BLAKE2b hash
// of all lines so far, without their sums. The last line's sum therefore covers the whole file. The
// hash has no key, so it detects accidents and manual edits, not forgery.
#pragma once

#include <sodium.h>

#include <string>
#include <string_view>

namespace node {

class ExportChecksum {
 public:
  ExportChecksum();

  // Returns the next line, a JSON object, with its "sum" member added.
  [[nodiscard]] std::string append_to(std::string line);

  // Whether the next line and all earlier ones have the right sums.
  [[nodiscard]] bool verify(std::string_view line);

 private:
  // Adds a line, given up to its sum, and returns the checksum of all lines so far.
  std::string update(std::string_view front);

  crypto_generichash_state state_{};
  bool valid_ = true;
};

}  // namespace node
