#include "crdt/base/check.h"

#include <cstdio>
#include <cstdlib>
#include <stdexcept>
#include <string>
#include <utility>

#include "crdt/base/throwing_checks.h"

namespace crdt {
namespace {

thread_local bool checks_throw = false;

}  // namespace

ThrowingChecks::ThrowingChecks(bool is_enabled)
    : was_enabled_(std::exchange(checks_throw, is_enabled)) {}

ThrowingChecks::~ThrowingChecks() { checks_throw = was_enabled_; }

void check_failed(const char* condition, const char* file, int line) {
  if (checks_throw) {
    throw std::logic_error(std::string(file) + ':' + std::to_string(line) + ": CHECK(" + condition +
                           ") failed");
  }
  std::fprintf(stderr, "%s:%d: bug: CHECK(%s) failed\n", file, line, condition);
  std::fflush(stderr);
  std::abort();
}

}  // namespace crdt
