#include "node/picture/service.h"

#include <algorithm>
#include <array>
#include <boost/asio/post.hpp>
#include <deque>
#include <utility>

#include "node/picture/fetcher.h"
#include "node/picture/worker_process.h"

namespace node {

class PictureService::Impl {
 public:
  Impl(boost::asio::io_context& io, const Options& options, const TlsTrust& trust,
       OnAnswer on_answer)
      : io_(io),
        on_answer_(std::move(on_answer)),
        fetcher_(io, options, trust, kOrigins * kActiveMax),
        worker_(io, options.worker_program, options.convert_timeout) {}

  void call(PictureCall call) {
    Lane& lane = lane_of(call.job.origin);
    if (lane.waiting.size() >= kWaitingMax || lane.waiting_bytes >= kWaitingBytesMax) {
      return boost::asio::post(io_, [this, id = call.call] {
        on_answer_({id, {.error = "too many pictures are waiting", .temporary = true}});
      });
    }
    lane.waiting_bytes += call.job.source.size();
    lane.waiting.push_back(std::move(call));
    fetch_next(lane);
  }

  [[nodiscard]] std::size_t under_way() const {
    std::size_t count = 0;
    for (const Lane& lane : lanes_) count += lane.active + lane.waiting.size();
    return count;
  }

 private:
  static constexpr auto kOrigins = static_cast<std::size_t>(slack::PictureOrigin::kSlackFile) + 1;

  // The calls of one origin. A call is active from its download until its answer, which bounds the
  // number of files in memory.
  struct Lane {
    std::deque<PictureCall> waiting;
    std::size_t waiting_bytes = 0;
    std::size_t active = 0;
  };

  struct Job {
    ApiCallId id;
    slack::PictureOrigin origin;
    std::shared_ptr<MemoryFile> file;
  };

  Lane& lane_of(slack::PictureOrigin origin) { return lanes_.at(static_cast<std::size_t>(origin)); }

  void fetch_next(Lane& lane) {
    if (lane.waiting.empty() || lane.active == kActiveMax) return;
    const PictureCall call = std::move(lane.waiting.front());
    lane.waiting.pop_front();
    lane.waiting_bytes -= call.job.source.size();
    ++lane.active;
    const Job job{call.call, call.job.origin, std::make_shared<MemoryFile>()};
    fetcher_.fetch(call, *job.file, [this, job](slack::PictureOutcome outcome) {
      if (!outcome.error.empty()) return answer(job, std::move(outcome));
      fetched_.push_back(job);
      convert_next();
    });
  }

  void convert_next() {
    if (fetched_.empty() || worker_.busy()) return;
    // Avatars go first, because a profile change waits for them.
    auto next = std::ranges::find(fetched_, slack::PictureOrigin::kAvatar, &Job::origin);
    if (next == fetched_.end()) next = fetched_.begin();
    worker_.convert(*next->file, [this, job = *next](slack::PictureOutcome outcome) {
      answer(job, std::move(outcome));
      convert_next();
    });
    fetched_.erase(next);
  }

  void answer(const Job& job, slack::PictureOutcome outcome) {
    boost::asio::post(io_, [this, job, outcome = std::move(outcome)]() mutable {
      Lane& lane = lane_of(job.origin);
      --lane.active;
      fetch_next(lane);
      on_answer_({job.id, std::move(outcome)});
    });
  }

  boost::asio::io_context& io_;
  const OnAnswer on_answer_;
  std::array<Lane, kOrigins> lanes_;
  std::deque<Job> fetched_;  // Waiting for the worker.
  PictureFetcher fetcher_;
  WorkerProcess worker_;
};

crdt::Result<std::unique_ptr<PictureService>> PictureService::open(boost::asio::io_context& io,
                                                                   const Options& options,
                                                                   OnAnswer on_answer) {
  const auto trust = TlsTrust::load_when_needed(options.ca_file, options.slack.extra_ca_file);
  if (!trust) return trust.error();
  return std::unique_ptr<PictureService>(
      new PictureService(std::make_unique<Impl>(io, options, *trust, std::move(on_answer))));
}

PictureService::PictureService(std::unique_ptr<Impl> impl) : impl_(std::move(impl)) {}
PictureService::~PictureService() = default;

void PictureService::call(PictureCall call) { impl_->call(std::move(call)); }

std::size_t PictureService::under_way() const { return impl_->under_way(); }

}  // namespace node
