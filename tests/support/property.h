// Runs a RapidCheck property with a given number of cases and a fixed seed.
#pragma once

#include <rapidcheck.h>

#include <sstream>
#include <string>
#include <utility>

namespace tests {

// Returns the shrunk counterexample, or an empty string if `testable` holds in all `cases`. The
// fixed seed makes failures reproducible.
template <class Testable>
std::string counterexample(int cases, Testable&& testable) {
  rc::detail::TestParams params;
  params.maxSuccess = cases;
  const auto result = rc::detail::checkProperty(
      rc::detail::toProperty(std::forward<Testable>(testable)), rc::detail::TestMetadata{}, params);
  if (result.template is<rc::detail::SuccessResult>()) return {};
  std::ostringstream message;
  rc::detail::printResultMessage(result, message);
  return message.str();
}

}  // namespace tests
