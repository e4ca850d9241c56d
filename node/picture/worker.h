// The child process that converts one picture, so that a decoder cannot crash or stall the peer.
//
// Standard input is a regular file that holds the picture. Standard output receives either
// kWorkerPicture, the fingerprint and the converted picture, or kWorkerError and a reason.
#pragma once

#include <string_view>

namespace node {

inline constexpr std::string_view kPictureWorkerArgument = "picture-worker";
inline constexpr char kWorkerPicture = 'P';
inline constexpr char kWorkerError = 'E';

// Limits the CPU time and memory of this process, and denies it files, sockets and new processes.
void confine_picture_worker();

// Confines this process, converts the picture and exits.
[[noreturn]] int picture_worker_main();

}  // namespace node
