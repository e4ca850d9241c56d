// Performs PictureCalls on an Asio loop: downloads each picture and converts it in a child process.
//
// Each PictureOrigin has its own queue and slots, so slow URLs of one origin do not delay another.
// Use a service only on the loop's thread. The loop must not run after the service is destroyed.
#pragma once

#include <boost/asio/io_context.hpp>
#include <cstddef>
#include <functional>
#include <memory>

#include "crdt/base/result.h"
#include "node/core/effects.h"
#include "node/core/event.h"
#include "node/picture/options.h"

namespace node {

class PictureService {
 public:
  // Limits for each origin. A call that exceeds the last two fails with a temporary error.
  static constexpr std::size_t kActiveMax = 2;
  static constexpr std::size_t kWaitingMax = 1'024;
  static constexpr std::size_t kWaitingBytesMax = 16 << 20;

  using Options = PictureOptions;
  using OnAnswer = std::function<void(PictureAnswer answer)>;

  [[nodiscard]] static crdt::Result<std::unique_ptr<PictureService>> open(
      boost::asio::io_context& io, const Options& options, OnAnswer on_answer);
  ~PictureService();  // Kills the child process and abandons pending calls.

  // Produces exactly one answer, never from within call().
  void call(PictureCall call);

  // The number of active and queued calls.
  [[nodiscard]] std::size_t under_way() const;

 private:
  class Impl;
  explicit PictureService(std::unique_ptr<Impl> impl);
  std::unique_ptr<Impl> impl_;
};

}  // namespace node
