// Result<T> holds a value, or an Error that describes bad input from a peer, Slack, a file or an
// operator. Use CHECK for bugs.
//
// A function that returns an Error has changed nothing, unless its comment says otherwise.
#pragma once

#include <boost/system/result.hpp>
#include <concepts>
#include <stdexcept>
#include <string>
#include <utility>

namespace crdt {

// The constructors are needed: g++ 12 would convert any value to an aggregate Error.
struct Error {
  Error() = default;
  explicit Error(std::string what) : message(std::move(what)) {}

  std::string message;  // One human-readable sentence, without a final period.

  bool operator==(const Error&) const = default;
};

// The Error within a Result. Only an Error converts to it. Otherwise Boost would refuse to make a
// Result<std::string> from a string, which could also make an Error.
struct HeldError : Error {
  HeldError() = default;
  template <std::same_as<Error> Exactly>
  HeldError(Exactly error) : Error(std::move(error)) {}
};

template <class T>
using Result = boost::system::result<T, HeldError>;

// Result::value() calls this if it holds an Error. Only tests and main() rely on the exception.
[[noreturn]] inline void throw_exception_from_error(const Error& error,
                                                    const boost::source_location&) {
  throw std::runtime_error(error.message);
}

}  // namespace crdt
