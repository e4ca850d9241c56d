#include "node/server/rehearsal_stream.h"

#include <boost/asio/posix/stream_descriptor.hpp>
#include <boost/asio/read_until.hpp>
#include <cstring>
#include <nlohmann/json.hpp>
#include <optional>

#include "node/process/child_process.h"
#include "node/process/memory_file.h"
#include "node/process/programs.h"
#include "slack/base/json/json_reader.h"
#include "slack/base/text/ascii.h"

namespace node {
namespace {

constexpr std::size_t kRehearsalEventBytesMax = 16 << 20;

std::string error_json(const std::string& message) {
  return slack::json_text({{"error", message}});
}

}  // namespace

struct RehearsalStream::Run {
  Run(boost::asio::io_context& io, ExchangeId id) : exchange(id), events(io) {}

  crdt::Result<void> spawn(const std::string& copy) {
    const auto program = find_muster_program("muster-sim");
    if (!program) return program.error();
    if (errors.error() != 0) return crdt::Error(std::strerror(errors.error()));
    // The peer's environment can have secrets.
    auto started = ChildProcess::spawn_piped(*program, {*program, "rehearse", "--for-console"},
                                             copy, errors.descriptor(), std::vector<std::string>());
    if (!started) return started.error();
    child = std::move(started->first);
    events.assign(started->second);
    return {};
  }

  ExchangeId exchange;
  boost::asio::posix::stream_descriptor events;
  MemoryFile errors;
  std::optional<ChildProcess> child;
  std::string received;
};

HttpReply RehearsalStream::start(const HttpReply& copy) {
  if (run_)
    return {copy.exchange, 409, kJson,
            error_json("a rehearsal is running; try again when it has ended")};
  run_ = std::make_shared<Run>(io_, copy.exchange);
  if (const auto started = run_->spawn(copy.body); !started) {
    run_.reset();
    return {copy.exchange, 503, kJson, error_json("cannot rehearse: " + started.error().message)};
  }
  read_event(run_);
  return {copy.exchange,   200,  "text/event-stream",
          ": started\n\n", true, {{"X-Accel-Buffering", "no"}}};
}

void RehearsalStream::cancel(ExchangeId exchange) {
  if (!run_ || run_->exchange != exchange) return;
  std::exchange(run_, nullptr)->child.reset();  // That ends the read, whose handler has the Run.
}

void RehearsalStream::read_event(const std::shared_ptr<Run>& run) {
  boost::asio::async_read_until(
      run->events, boost::asio::dynamic_buffer(run->received, kRehearsalEventBytesMax), "\n\n",
      [this, run](boost::system::error_code error, std::size_t size) {
        if (run != run_) return;
        if (error) return finish(*run);
        const std::string event = run->received.substr(0, size);
        run->received.erase(0, size);
        const bool is_last = event.starts_with("event: result");
        if (!send_({run->exchange, event, is_last}) || is_last) return cancel(run->exchange);
        read_event(run);
      });
}

// The child has ended without a result.
void RehearsalStream::finish(Run& run) {
  ChildProcess& child = run.child.value();
  child.kill();
  std::string why(slack::trim(run.errors.read()));
  if (why.empty()) why = "it ended with " + child.ending();
  send_({run.exchange, "event: error\ndata: " + error_json(why) + "\n\n", true});
  cancel(run.exchange);
}

}  // namespace node
